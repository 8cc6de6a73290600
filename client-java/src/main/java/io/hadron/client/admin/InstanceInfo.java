package io.hadron.client.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a pipeline.
 *
 * @param id {@code partition/offset} of its event
 * @param run 1, or more after reruns
 * @param state BEHIND_KEY, DELAYED, QUEUED, RUNNING, PARKED, DONE, CANCELLED or DEAD_LETTERED
 * @param ended null while it is open
 * @param delayedUntil null unless its event has a delay that is not over
 * @param behind the open instance of the same key just before it; null = none
 * @param timeline oldest first; in lists, only the last failure, or that of each parked stage
 * @param now the time of the answer, on the broker's clock
 */
public record InstanceInfo(
        String id,
        int run,
        String state,
        long revision,
        Origin event,
        Instant started,
        @Nullable Instant ended,
        @Nullable Instant delayedUntil,
        @Nullable String behind,
        List<Stage> stages,
        List<Step> timeline,
        Instant now) {
    /**
     * The key, and the CloudEvents type and id, of the instance's event; each cut after 256 bytes.
     */
    public record Origin(@Nullable String key, @Nullable String type, @Nullable String id) {}

    /**
     * One stage of the instance.
     *
     * @param state PENDING, READY, RUNNING, PARKED or DONE
     * @param at the start of the running attempt, or the end of the back-off; otherwise null
     * @param worker of the last attempt
     * @param waitsFor stages and outputs that are not done
     */
    public record Stage(
            String name,
            String state,
            int attempts,
            @Nullable Instant at,
            String worker,
            List<String> waitsFor,
            List<Output> outputs) {}

    /**
     * An output of a stage that is done.
     *
     * @param placed whether it is in its stream
     * @param offset -1 while it is on its way, or if a leader change has lost the offset
     */
    public record Output(String name, String stream, int partition, boolean placed, long offset) {}

    /**
     * One line of the timeline. Of many failures in a row, the first and the last two are kept.
     *
     * @param kind DONE, FAILED, PARKED, RETRIED, CANCELLED, RERUN or DEAD_LETTERED
     * @param stage empty = the whole instance
     * @param attempt from 1; for RERUN, the number of the new run
     * @param who the worker, or the operator's client
     */
    public record Step(
            Instant at,
            String kind,
            String stage,
            int attempt,
            Duration took,
            String who,
            String text) {}
}
