package io.hadron.control.stream;

import io.hadron.control.shard.StoredBatch;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.GapBatch;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.proto.batch.RecordView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens the records of validated batches. A thread can read only one batch at a time. */
public final class BatchRecords {
    private static final ThreadLocal<BatchReader> READER =
            ThreadLocal.withInitial(() -> new BatchReader(new BatchCodec(), Integer.MAX_VALUE));

    private BatchRecords() {}

    /** Opens the records from offset {@code from} up to, but not including, {@code to}. */
    public static BatchReader open(BatchView batch, long from, long to) {
        BatchReader reader = READER.get();
        reader.open(batch, from, to);
        return reader;
    }

    public static BatchReader open(BatchView batch) {
        return open(batch, 0, Long.MAX_VALUE);
    }

    public static BatchView view(StoredBatch batch) {
        return BatchView.of(batch.payload().bytes(), 0);
    }

    /** Returns the number of records for readers, which key compaction may have lowered to 0. */
    public static int count(StoredBatch batch) {
        return batch.control() ? 0 : batch.payload().bytes().getInt(RecordBatchLayout.RECORD_COUNT);
    }

    /** Counts the records from an offset on. The share of a thinned first batch is estimated. */
    public static long countFrom(long offset, List<StoredBatch> batches) {
        long records = 0;
        for (StoredBatch batch : batches) {
            records += Math.min(count(batch), batch.lastOffset() + 1 - offset);
        }
        return records;
    }

    /** Returns the record at an offset of the batch, or null if there is none for readers. */
    public static @Nullable RecordView at(StoredBatch batch, long offset) {
        if (count(batch) == 0) {
            return null;
        }
        BatchReader reader = open(view(batch), offset, offset + 1);
        return reader.next() ? reader.record() : null;
    }

    /** True if a read has brought the gap of an accepted loss. Such a gap comes alone. */
    public static boolean isLostPack(StoredBatch batch) {
        return batch.control() && GapBatch.isLostPack(view(batch));
    }
}
