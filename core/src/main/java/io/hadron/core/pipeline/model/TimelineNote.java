package io.hadron.core.pipeline.model;

/**
 * One line of an instance's timeline.
 *
 * @param stage position of the stage; {@link #NO_STAGE} = the whole instance
 * @param attempt from 1; for a rerun, the number of the new run
 * @param who the worker, or the client of an operator
 * @param item see {@link PipelineEntry.Ref}
 */
public record TimelineNote(
        long atMs,
        Kind kind,
        int stage,
        int attempt,
        long tookMs,
        String who,
        String text,
        int item) {
    public static final int NO_STAGE = -1;

    /** Stands for the operator when the timeout of the pipeline cancels an instance. */
    public static final String TIMEOUT = "timeout";

    /** Replaces the reason of a failure while the heap is full. */
    public static final String NOT_KEPT =
            "the reason was not kept, because open instances fill the node's heap";

    // Timelines store only the text of a reason, so tools recognize these three by their last
    // words.
    public static final String EVENT_NOT_KEPT =
            "the event is larger than 1 MiB; it can only be cancelled";
    public static final String AWAITED_EVENT_NOT_KEPT = "the awaited event is larger than 1 MiB";
    public static final String WAIT_WITHOUT_KEY =
            "the instance's event has no key, so no event can end this wait";

    public TimelineNote {
        text = text.equals(NOT_KEPT) ? NOT_KEPT : text; // all such lines share one string
    }

    public TimelineNote(long atMs, Kind kind, int stage, int attempt, long tookMs, String who) {
        this(atMs, kind, stage, attempt, tookMs, who, "", PipelineEntry.Ref.NO_ITEM);
    }

    /** Returns a line about the whole instance. */
    public static TimelineNote of(long atMs, Kind kind, String who, String text) {
        return new TimelineNote(atMs, kind, NO_STAGE, 0, 0, who, text, PipelineEntry.Ref.NO_ITEM);
    }

    public static String shorten(String reason) {
        int length = Math.min(reason.length(), PipelineLimits.REASON_LENGTH);
        if (length > 0 && Character.isHighSurrogate(reason.charAt(length - 1))) {
            length--;
        }
        return reason.substring(0, length);
    }

    /** Estimates the heap for the line. A completion includes the run of its stage. */
    public int heapBytes() {
        return (kind == Kind.DONE ? 110 : 48)
                + (text.isEmpty() || text.equals(NOT_KEPT) ? 0 : 32 + text.length());
    }

    public enum Kind {
        DONE,
        FAILED,
        PARKED,
        RETRIED,
        CANCELLED,
        RERUN,
        DEAD_LETTERED,
        RECEIVED,
        GIVEN_UP,
        COMPENSATING,
        REVISED,
        /** The broker ended an attempt, which is not counted. */
        INTERRUPTED,
        RESOLVED,
        REDRIVEN,
        /** The handler said "later". The attempt is the number of such answers so far. */
        POSTPONED,
        /** The text names outputs that the instance's revision does not declare. */
        DROPPED,
        /** An attempt that was over has brought its result. */
        LATE_RESULT,
        /**
         * The stage has started the round in {@code attempt}. The lines of the round before are
         * gone.
         */
        ROUND,
        /** The text says why no wait takes an event, or why the instance keeps its revision. */
        IGNORED
    }
}
