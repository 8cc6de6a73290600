package io.hadron.core.tier;

/**
 * The sizes and times of the tier. Packs stay readable when they change.
 *
 * @param cacheBytes the direct memory for downloads
 * @param rateBytes the uploads of a node per second
 */
public record TierSettings(long cacheBytes, long rateBytes, Sizes sizes, Times times) {
    /**
     * @param packBytes a pack is due at this size
     * @param pieceBytes a piece ends with the batch that reaches this size
     * @param aheadBytes how far downloads run ahead of a sequential reader
     * @param pagePacks the most packs in a page
     * @param mostPacks the most live packs of a partition
     */
    public record Sizes(
            long packBytes, int pieceBytes, int aheadBytes, int pagePacks, int mostPacks) {
        public static final Sizes DEFAULT = new Sizes(64 << 20, 1 << 20, 8 << 20, 1_024, 1_000_000);
    }

    /**
     * @param pauseMs a reader hears no sooner that it has to wait
     * @param waitMs a reader hears no later that it has to wait; damage is remembered this long
     * @param commitMs the interval in which a node commits its rows
     * @param retryMs the first pause after a failed upload or deletion
     * @param sweepMs the interval in which expired packs are deleted
     * @param secondSweepMs the folder of a deleted stream is emptied again after this time
     * @param deleteAfterMs deleted packs stay in the tier this long
     */
    public record Times(
            long pauseMs,
            long waitMs,
            long commitMs,
            long retryMs,
            long sweepMs,
            long secondSweepMs,
            long deleteAfterMs) {
        public static final Times DEFAULT =
                new Times(200, 2_000, 1_000, 1_000, 5_000, 3_600_000, 604_800_000);

        public Times deletingAfter(long stayMs) {
            return new Times(pauseMs, waitMs, commitMs, retryMs, sweepMs, secondSweepMs, stayMs);
        }
    }

    public static TierSettings of(long cacheBytes, long rateBytes) {
        return new TierSettings(cacheBytes, rateBytes, Sizes.DEFAULT, Times.DEFAULT);
    }
}
