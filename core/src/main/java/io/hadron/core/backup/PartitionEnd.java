package io.hadron.core.backup;

import io.hadron.core.compaction.Marks;
import io.hadron.core.consumer.model.OffsetRanges;

/**
 * The log of one partition at one moment, as its leader sees it.
 *
 * @param end the committed end
 * @param open the offsets of the open intents below the end
 * @param passEnd the furthest end of a pass of key compaction that this replica has begun
 * @param start of a dense stream: the records below it were deleted on request
 */
public record PartitionEnd(
        long term,
        long lowMark,
        long end,
        OffsetRanges open,
        long passEnd,
        Marks marks,
        long start) {

    /** The outcomes of all batches below this offset are final. The next copy goes on here. */
    public long settledEnd() {
        return open.isEmpty() ? end : open.first();
    }

    /**
     * Whether the leader of a term may serve the copy up to this end. An earlier leader may take
     * committed transactions for open ones, and send gaps in their place.
     */
    public boolean isKnownIn(long leaderTerm) {
        return leaderTerm >= term;
    }

    /**
     * Returns the first offset of a point with this cut. If retention has overtaken the copy, the
     * point begins behind the hole: older records could bring deleted keys back.
     *
     * @param chainFirst the first offset that the chain has
     * @param lostEnd the end of the last hole in the copy
     * @param laterLowMark the low mark after the copy
     */
    public long first(long chainFirst, long lostEnd, long laterLowMark) {
        long overtaken = Math.min(lostEnd, laterLowMark);
        return Math.min(end, Math.max(chainFirst, Math.max(lowMark, overtaken)));
    }
}
