package io.hadron.server.cluster;

/**
 * Spaces out a periodic check whose cost grows with the number of control groups, so that the check
 * leaves the processors to the groups. Not thread-safe.
 */
final class TimeShare {
    private static final long REST_FACTOR = 10;

    /** Limits the rest, since a pause of the process also makes a check slow. */
    private static final long LONGEST_REST_MS = 5_000;

    private long dueMs = Long.MIN_VALUE;

    /** Returns true if the next check may run. */
    boolean isDue(long nowMs) {
        return nowMs >= dueMs;
    }

    /** Begins the rest after a check. */
    void spent(long fromMs, long toMs) {
        dueMs = toMs + Math.min(LONGEST_REST_MS, REST_FACTOR * (toMs - fromMs));
    }
}
