package io.hadron.core.backup;

import io.hadron.core.compaction.Marks;
import io.hadron.core.consumer.OffsetRanges;

/**
 * The log of one partition at one moment, as its leader sees it.
 *
 * @param end the committed end
 * @param open the offsets of the open intents below the end
 * @param passEnd the furthest end of a pass of key compaction that this replica has begun
 */
public record PartitionEnd(
        long term, long lowMark, long end, OffsetRanges open, long passEnd, Marks marks) {
    /** The outcomes of all batches below this offset are final. The next copy goes on here. */
    public long settledEnd() {
        return open.isEmpty() ? end : open.first();
    }
}
