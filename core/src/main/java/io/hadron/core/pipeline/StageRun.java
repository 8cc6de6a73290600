package io.hadron.core.pipeline;

import io.hadron.core.model.StageSpec;
import org.jspecify.annotations.Nullable;

/** A stage of an instance, from the moment when it is ready. */
final class StageRun {
    enum State {
        READY,
        TAKEN,
        PARKED,
        DONE
    }

    final Instance instance;
    final int stage;
    State state = State.READY;
    int attempts;

    /** The run of the instance in which the stage became ready. */
    int number;

    /** When the stage became ready. */
    long sinceMs;

    /** The earliest time of the next attempt; while an attempt is taken, its start. */
    long dueMs;

    /** The worker of the last attempt. */
    String worker = "";

    /** The outputs of a stage that is done. */
    Result @Nullable [] results;

    /** The leader's open offer. Like the flag, it is not part of the stored state. */
    @Nullable Offer offer;

    boolean offeredBefore;

    /** One output: its place in the stream, and its bytes if a later stage needs them. */
    static final class Result {
        /** The offset of an output that is not in its stream yet. */
        static final long ON_ITS_WAY = -1;

        /**
         * The offset of an output that is in its stream, at an offset that no leader has logged.
         */
        static final long UNKNOWN = -2;

        int partition;
        long offset = ON_ITS_WAY;
        @Nullable Blob kept;
    }

    StageRun(Instance instance, int stage, long sinceMs) {
        this.instance = instance;
        this.stage = stage;
        this.sinceMs = sinceMs;
        this.number = instance.run;
    }

    StageSpec spec() {
        return instance.graph.stage(stage);
    }

    boolean hasAttemptsLeft() {
        return attempts < spec().maxAttempts();
    }

    boolean isActive() {
        return state == State.READY || state == State.TAKEN;
    }

    Result[] results() {
        return results == null ? new Result[0] : results;
    }
}
