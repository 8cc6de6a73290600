package io.hadron.control.compaction;

import io.hadron.core.machine.Invariant;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.batch.RecordBatchLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Collects the new batches of one step. Neighboring removed batches become one gap. */
final class Replacements {
    /**
     * On a full disk, a batch with records is written only if it frees this many times its size.
     */
    private static final int FULL_DISK_GAIN = 16;

    private final long from;
    private final boolean diskFull;
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final List<BatchView> removed = new ArrayList<>();
    private long bytes;
    private boolean omitted;

    /**
     * @param from the first offset of the step
     */
    Replacements(long from, boolean diskFull) {
        this.from = from;
        this.diskFull = diskFull;
    }

    void keep(BatchView batch) {
        closeGap();
        bytes += batch.sizeBytes();
    }

    void replace(BatchView batch, ByteBuffer by) {
        Invariant.check(batch.baseOffset() >= from, "the low mark %d lies inside a batch", from);
        if (diskFull
                && by.limit()
                        > Math.max(
                                RecordBatchLayout.HEADER_SIZE,
                                batch.sizeBytes() / FULL_DISK_GAIN)) {
            omitted = true;
            keep(batch);
        } else {
            closeGap();
            add(by);
        }
    }

    /** A gap stays within its term. In a mirror, no batch separates two terms. */
    void remove(BatchView batch) {
        if (!removed.isEmpty()
                && (batch.leaderEpoch() != removed.getFirst().leaderEpoch()
                        || batch.nextOffset() - removed.getFirst().baseOffset()
                                > GapBatch.MOST_OFFSETS)) {
            closeGap();
        }
        removed.add(batch);
    }

    /** Must follow the last batch. */
    void closeGap() {
        if (removed.isEmpty()) {
            return;
        }
        BatchView first = removed.getFirst();
        if (removed.size() == 1 && GapBatch.is(first)) {
            bytes += first.sizeBytes();
        } else {
            long timestamp =
                    removed.stream().mapToLong(BatchView::maxTimestamp).max().orElseThrow();
            add(
                    GapBatch.of(
                            Math.max(from, first.baseOffset()),
                            removed.getLast().nextOffset(),
                            first.leaderEpoch(),
                            timestamp));
        }
        removed.clear();
    }

    private void add(ByteBuffer batch) {
        batches.add(batch);
        bytes += batch.limit();
    }

    List<ByteBuffer> batches() {
        return batches;
    }

    /** The size of all batches of the step after the replacement. */
    long bytes() {
        return bytes;
    }

    /** Whether the full disk has left a batch uncleaned. */
    boolean hasOmitted() {
        return omitted;
    }
}
