package io.hadron.core.mirror;

/** The rate of one link on one node, and the bytes that its source may have in flight. */
public final class CopyPace {
    /** One partition gets half, which carries 160 MiB/s over a round trip of 100 ms. */
    private static final int LARGEST_WINDOW = 32 << 20;

    private static final int SMALLEST_WINDOW = 64 << 10;

    /** Unused time counts for this long, so that late timers do not lower the rate. */
    private static final long BURST_MS = 100;

    private final long bytesPerSecond;
    private double freeAtMs = Double.NEGATIVE_INFINITY;

    /**
     * @param bytesPerSecond {@link Long#MAX_VALUE} = no limit
     */
    public CopyPace(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Returns the wait before the next import, whatever its size. */
    public long waitMs(long nowMs) {
        return (long) Math.max(0, freeAtMs - (double) nowMs);
    }

    public void spend(int bytes, long nowMs) {
        freeAtMs =
                Math.max(freeAtMs, (double) (nowMs - BURST_MS))
                        + 1000.0 * bytes / (double) bytesPerSecond;
    }

    /**
     * Returns the window of each node of the source. A power of two changes rarely.
     *
     * @param budgetBytes the link's share of the heap
     */
    public int windowBytes(long budgetBytes, int sourceNodes) {
        long share = Math.min(budgetBytes, bytesPerSecond) / Math.max(1, sourceNodes);
        return Integer.highestOneBit(Math.clamp(share, SMALLEST_WINDOW, LARGEST_WINDOW));
    }
}
