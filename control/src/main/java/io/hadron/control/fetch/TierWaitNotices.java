package io.hadron.control.fetch;

/** Decides when a client is told that its records wait for the tier. One object covers one wait. */
public final class TierWaitNotices {
    /**
     * A little less than the longest read, or rounding could put the notice off by a whole read.
     */
    private static final long FIRST_MS = 1_900;

    /** Members that join during the wait need a notice too. Clients drop most repetitions. */
    private static final long AGAIN_MS = 4_000;

    private long dueMs;

    /**
     * @param sinceMs the start of the first read that has failed
     */
    public TierWaitNotices(long sinceMs) {
        dueMs = sinceMs + FIRST_MS;
    }

    /** Returns true if a notice is due, and counts it as given. */
    public boolean take(long nowMs) {
        if (nowMs < dueMs) {
            return false;
        }
        dueMs = nowMs + AGAIN_MS;
        return true;
    }
}
