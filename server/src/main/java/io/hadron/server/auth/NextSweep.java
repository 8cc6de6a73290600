package io.hadron.server.auth;

/**
 * Decides when the credentials of all connections are checked: at the first expiry, after a change
 * of the metadata, and twice a minute. Thread-safe.
 */
public final class NextSweep {
    private static final long LONGEST_GAP_MS = 30_000;

    private final Clocks clocks;
    private long wallMs = Long.MIN_VALUE;
    private long steadyMs;

    public NextSweep(Clocks clocks) {
        this.clocks = clocks;
    }

    public synchronized void atOnce() {
        wallMs = Long.MIN_VALUE;
    }

    public synchronized void notAfter(Expiry expiry) {
        if (expiry.wallMs() != 0) {
            wallMs = Math.min(wallMs, expiry.wallMs());
            steadyMs = Math.min(steadyMs, expiry.steadyMs());
        }
    }

    /** Returns true if a sweep is due. That sweep must name all remaining expiries again. */
    public synchronized boolean begin() {
        long wall = clocks.wall().millis();
        long steady = clocks.steadyMs().getAsLong();
        if (wall < wallMs && steady < steadyMs) {
            return false;
        }
        wallMs = wall + LONGEST_GAP_MS;
        steadyMs = steady + LONGEST_GAP_MS;
        return true;
    }
}
