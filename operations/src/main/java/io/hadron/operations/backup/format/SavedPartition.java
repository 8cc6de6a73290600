package io.hadron.operations.backup.format;

import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.proto.batch.Continuity;
import java.util.Base64;

/**
 * A partition at a point, which restores the offsets from {@code first} up to {@code end}.
 *
 * @param settledEnd the offset at which the next point goes on: the first open intent, or the end
 * @param proof the proof of continuity for the next point; empty = none
 * @param commonMark the common mark of key compaction when the partition's copy began
 * @param lostOffsets the offsets that retention removed before this point could save them
 * @param start of a dense stream: the records below it were deleted on request. It may lie inside a
 *     batch
 * @param damaged the offsets that the cluster has, but could not read
 */
public record SavedPartition(
        long first,
        long end,
        long settledEnd,
        String proof,
        long commonMark,
        long lostOffsets,
        long start,
        OffsetRanges damaged) {
    public SavedPartition {
        Fields.require(
                first >= 0
                        && first <= end
                        && settledEnd >= 0
                        && settledEnd <= end
                        && commonMark >= 0
                        && lostOffsets >= 0
                        && start >= 0
                        && start <= end,
                "the offsets of a partition are invalid");
    }

    public SavedPartition(
            long first,
            long end,
            long settledEnd,
            String proof,
            long commonMark,
            long lostOffsets) {
        this(first, end, settledEnd, proof, commonMark, lostOffsets, 0, OffsetRanges.empty());
    }

    /** The first offset that the readers of a restored stream get. */
    public long firstShown() {
        return Math.max(first, start);
    }

    /** Returns true if some records were deleted before a point of the chain could save them. */
    public boolean lacksRecords() {
        Continuity copied = continuity();
        return lostOffsets > 0
                || (copied.lostOffsets() > damaged.count() && copied.lostEnd() > first);
    }

    /** Throws {@link IllegalArgumentException} if the proof is malformed. */
    public Continuity continuity() {
        return Continuity.decode(Base64.getDecoder().decode(proof));
    }
}
