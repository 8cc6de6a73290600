package io.hadron.control.consumer;

import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.proto.batch.BatchReader;
import java.util.BitSet;

/**
 * Finds the offsets that still have a record. Remembers those of the last thinned batch, or a
 * consumer with little credit would have it decompressed for every message.
 */
final class KeptOffsets {
    private final BitSet kept = new BitSet();
    private long base = -1;
    private int records;

    /** Returns the first offset from this one on that has a record, or else the batch's end. */
    long nextKept(StoredBatch batch, long from) {
        if (isWhole(batch)) {
            return from;
        }
        int next = of(batch).nextSetBit((int) (from - batch.baseOffset()));
        return next < 0 ? batch.lastOffset() + 1 : base + next;
    }

    /** Returns the end of the run of records that starts at this offset. */
    long endOfRun(StoredBatch batch, long from) {
        return isWhole(batch)
                ? batch.lastOffset() + 1
                : batch.baseOffset() + of(batch).nextClearBit((int) (from - batch.baseOffset()));
    }

    private static boolean isWhole(StoredBatch batch) {
        return BatchRecords.count(batch) == batch.lastOffset() - batch.baseOffset() + 1;
    }

    /** A batch only loses records, so their number tells its versions apart. */
    private BitSet of(StoredBatch batch) {
        if (base != batch.baseOffset() || records != BatchRecords.count(batch)) {
            base = batch.baseOffset();
            records = BatchRecords.count(batch);
            kept.clear();
            BatchReader reader = BatchRecords.open(BatchRecords.view(batch));
            while (reader.next()) {
                kept.set((int) (reader.record().offset() - base));
            }
        }
        return kept;
    }
}
