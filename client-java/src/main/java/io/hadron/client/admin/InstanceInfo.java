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
 * @param state BEHIND_KEY, DELAYED, QUEUED, RUNNING, WAITING, PARKED, DONE, COMPENSATED, CANCELLED
 *     or DEAD_LETTERED
 * @param ended null while it is open
 * @param delayedUntil null unless its event has a delay that is not over, or its handlers have
 *     postponed all its tasks
 * @param behind the open instance of the same key just before it; null = none
 * @param timeline oldest first; in lists, only the last failure, or that of each parked stage
 * @param now the time of the answer, on the broker's clock
 * @param cancelling whether it was cancelled with compensation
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
        Instant now,
        boolean cancelling) {
    /** Creates an instance that was not cancelled with compensation. */
    public InstanceInfo(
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
        this(
                id,
                run,
                state,
                revision,
                event,
                started,
                ended,
                delayedUntil,
                behind,
                stages,
                timeline,
                now,
                false);
    }

    /**
     * The key, and the CloudEvents type and id, of the instance's event; each cut after 256 bytes.
     */
    public record Origin(@Nullable String key, @Nullable String type, @Nullable String id) {}

    /**
     * One stage of the instance.
     *
     * @param state PENDING, READY, RUNNING, WAITING, PARKED, DONE, SKIPPED, FAILED or STOPPED
     * @param at the start of the running attempt, the end of the back-off, or the time limit of a
     *     wait; otherwise null
     * @param worker of the last attempt
     * @param waitsFor stages and outputs that are not done
     * @param detail why the stage is SKIPPED or STOPPED; otherwise empty
     * @param awaits the event types of a WAITING stage; empty if it only sleeps
     * @param items null unless it is an {@code each} stage that has begun
     */
    public record Stage(
            String name,
            String state,
            int attempts,
            @Nullable Instant at,
            String worker,
            List<String> waitsFor,
            List<Output> outputs,
            String detail,
            List<String> awaits,
            @Nullable Items items) {
        /** Creates a stage of a pipeline that is no workflow. */
        public Stage(
                String name,
                String state,
                int attempts,
                @Nullable Instant at,
                String worker,
                List<String> waitsFor,
                List<Output> outputs) {
            this(name, state, attempts, at, worker, waitsFor, outputs, "", List.of(), null);
        }
    }

    /** The numbers of items of an {@code each} stage. */
    public record Items(int total, int done, int givenUp) {}

    /**
     * An output of a stage that is done.
     *
     * @param stream empty = only later stages get the output
     * @param placed whether it is in its stream
     * @param offset -1 while it is on its way, or if a leader change has lost the offset
     * @param count the records of a list, whose place is that of its first record; null = no list
     */
    public record Output(
            String name,
            String stream,
            int partition,
            boolean placed,
            long offset,
            @Nullable Integer count) {
        /** Creates an output of one record. */
        public Output(String name, String stream, int partition, boolean placed, long offset) {
            this(name, stream, partition, placed, offset, null);
        }
    }

    /**
     * One line of the timeline. Of many failures in a row, the first and the last two are kept.
     *
     * @param kind DONE, FAILED, PARKED, RETRIED, CANCELLED, RERUN, DEAD_LETTERED, RECEIVED,
     *     GIVEN_UP, COMPENSATING, REVISED, INTERRUPTED (an attempt that the broker has ended, and
     *     does not count), RESOLVED, REDRIVEN, POSTPONED, DROPPED (outputs that only a newer
     *     revision declares) or LATE_RESULT
     * @param stage empty = the whole instance
     * @param attempt from 1; 0 for a wait; for RERUN, the number of the new run; for POSTPONED, the
     *     number of such answers so far
     * @param who the worker, or the operator's client
     * @param index of the item, from 0; null = the line is not about an item
     */
    public record Step(
            Instant at,
            String kind,
            String stage,
            int attempt,
            Duration took,
            String who,
            String text,
            @Nullable Integer index) {
        /** Creates a line that is not about an item. */
        public Step(
                Instant at,
                String kind,
                String stage,
                int attempt,
                Duration took,
                String who,
                String text) {
            this(at, kind, stage, attempt, took, who, text, null);
        }
    }
}
