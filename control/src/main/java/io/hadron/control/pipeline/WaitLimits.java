package io.hadron.control.pipeline;

import io.hadron.core.model.ObjectId;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.WaitsView;

/**
 * Ends the waits of one pipeline whose time is over, once the events from before that time are
 * read. Shard thread only.
 */
final class WaitLimits {
    private static final int INSTANCES_PER_TURN = 1_000;
    private static final long NONE = -1;

    private final ObjectId id;
    private final PipelineWriter writer;
    private final EventScout scout;
    private final EventExchange exchange;

    /** A wall time at which waits were due, and the end that the input had then. */
    private long dueMs = NONE;

    private long end;

    /** The round that fetches the offers of all partitions for that time. */
    private long round = NONE;

    WaitLimits(ObjectId id, PipelineWriter writer, EventScout scout, EventExchange exchange) {
        this.exchange = exchange;
        this.id = id;
        this.writer = writer;
        this.scout = scout;
    }

    /**
     * Returns the time for the next call, or {@link Long#MAX_VALUE} if only a read or a change
     * brings work.
     */
    long run(PipelineView view) {
        WaitsView waits = view.waits();
        if (waits.nextEndMs() == Long.MAX_VALUE || writer.view.awaitsOutputs(id)) {
            return Long.MAX_VALUE;
        }
        long wallMs = writer.services.clock().wallMs();
        if (waits.nextEndMs() > wallMs) {
            dueMs = NONE;
            // A publisher may delay an event up to the largest number.
            return writer.nowMs()
                    + Math.min(waits.nextEndMs() - wallMs, StageSpec.Await.LONGEST.toMillis());
        }
        if (waits.nextEndMs() > dueMs || dueMs > wallMs) {
            dueMs = wallMs;
            round = NONE;
            end = writer.partition.log().committedEnd();
        }
        long below = waits.listens() ? scout.servedBelow(end, view) : Long.MAX_VALUE;
        if (waits.isDue(dueMs, below) && (!waits.listens() || hasOffers(view))) {
            writer.step(new PipelineInput.EndWaits(id, dueMs, below, INSTANCES_PER_TURN));
            writer.shard.execute(writer::queueFlush);
        }
        return Long.MAX_VALUE;
    }

    private boolean hasOffers(PipelineView view) {
        if (round == NONE) {
            round = exchange.beginRound();
        }
        return exchange.completes(round, view);
    }
}
