package io.hadron.worker.rate;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Decides how many calls the holder of a rate's message takes, and how long the message then rests.
 * Not thread-safe.
 */
final class Slices {
    /** A slice holds the calls of at most this time, and expires after it. */
    static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MAX_LEAD_NANOS = SLICE_NANOS / 4;
    private static final long LEAD_STEP_NANOS = SLICE_NANOS / 20;

    /** The lead aims a little below the rate, since its measurements lag. */
    private static final double MARGIN = 1.04;

    private final double nanosPerCall;
    private final int most;
    private int size;
    private int used;
    private int lastAttempt;
    private long takenNanos;

    /**
     * The time that the message needs to reach its next holder. A full slice rests that much less.
     */
    private long leadNanos;

    Slices(double perSecond) {
        nanosPerCall = 1e9 / perSecond;
        most = Math.max(1, (int) (perSecond * SLICE_NANOS / 1e9));
    }

    /**
     * Replaces the present slice by one that fits the demand, and returns the rest of the message.
     */
    Duration take(int attempt, int waiting, long nowNanos) {
        measure(attempt - lastAttempt, nowNanos - takenNanos);
        int expected = used < size ? used : used + used / 2 + 1;
        size = Math.clamp(Math.max(waiting, expected), 1, most);
        used = 0;
        lastAttempt = attempt;
        takenNanos = nowNanos;
        return Duration.ofNanos((long) (size * nanosPerCall) - (size == most ? leadNanos : 0));
    }

    /**
     * The attempts count the slices of all workers, so this worker's clock alone shows the time
     * that none has used.
     */
    private void measure(int slices, long elapsedNanos) {
        long unused = elapsedNanos / Math.max(1, slices) - (long) (most * nanosPerCall * MARGIN);
        boolean steady = size > 0 && slices > 0 && unused < SLICE_NANOS;
        leadNanos =
                steady
                        ? Math.clamp(
                                leadNanos + Math.min(unused, LEAD_STEP_NANOS), 0, MAX_LEAD_NANOS)
                        : 0;
    }

    /** Uses one call of the present slice. Calls that were saved up would come as a burst. */
    boolean tryCall(long nowNanos) {
        // At a low rate, a short stall must not cost the whole interval.
        if (used == size
                || nowNanos - takenNanos > Math.max((double) SLICE_NANOS, nanosPerCall / 10)) {
            return false;
        }
        used++;
        return true;
    }
}
