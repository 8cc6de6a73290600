package io.hadron.control.stream;

import io.hadron.control.shard.StoredBatch;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;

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
}
