package io.hadron.client.internal.consume;

import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchFormatException;
import io.hadron.proto.batch.BatchProblem;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.RecordAddress;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.proto.batch.RecordView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A received record batch. The first access checks and decompresses it. The batch remembers its
 * position, so that reading a few records at a time costs no more than reading all at once. Not
 * thread-safe.
 */
final class HeldBatch {
    private static final int MAX_UNCOMPRESSED_BYTES = 1 << 30;

    private final BatchView view;
    private final long base;
    private final long last;
    private @Nullable BatchReader reader;
    private boolean onRecord;
    private long lastPassed = Long.MIN_VALUE;

    private HeldBatch(BatchView view) {
        this.view = view;
        this.base = view.baseOffset();
        this.last = view.lastOffset();
    }

    /**
     * Splits a payload into batches.
     *
     * @param from index of the payload's first byte
     * @throws BatchFormatException if the lengths of the batches do not match the payload
     */
    static List<HeldBatch> in(ByteBuffer bytes, int from) {
        List<HeldBatch> batches = new ArrayList<>(4);
        int at = from;
        while (at < bytes.limit()) {
            if (bytes.limit() - at < RecordBatchLayout.HEADER_SIZE) {
                throw new BatchFormatException(
                        BatchProblem.TRUNCATED, (bytes.limit() - at) + " bytes are left");
            }
            BatchView view = BatchView.of(bytes, at);
            batches.add(new HeldBatch(view));
            at += view.sizeBytes();
        }
        return batches;
    }

    long lastOffset() {
        return last;
    }

    long baseOffset() {
        return base;
    }

    int sizeBytes() {
        return view.sizeBytes();
    }

    int leaderEpoch() {
        return view.leaderEpoch();
    }

    /** See {@link RecordAddress#of}. */
    @Nullable String addresseeOf(RecordView record, List<String> streamNames) {
        return RecordAddress.of(view, record, streamNames);
    }

    /**
     * Returns the first record at or after an offset. The result is valid until the next call.
     *
     * @return null if the batch has no such record
     * @throws BatchFormatException if the batch is damaged
     */
    @Nullable RecordView recordFrom(long offset, BatchCodec codec) {
        if (offset > last || view.isControl()) {
            return null;
        }
        BatchReader records = reader;
        if (records == null) {
            records = begin(offset, codec, MAX_UNCOMPRESSED_BYTES);
        } else if (offset <= lastPassed) {
            open(records, offset);
        }
        while (onRecord && records.record().offset() < offset) {
            lastPassed = records.record().offset();
            onRecord = records.next();
        }
        return onRecord ? records.record() : null;
    }

    /** Returns true if the next access would decompress the batch. */
    boolean isPacked() {
        return reader == null && view.compression() != Compression.NONE;
    }

    /**
     * Decompresses the batch for reading forwards from an offset. Returns the memory that it takes,
     * in bytes.
     */
    int unpack(long offset, BatchCodec codec, int maxBytes) {
        return begin(offset, codec, maxBytes).bufferBytes();
    }

    private BatchReader begin(long offset, BatchCodec codec, int maxBytes) {
        if (!view.hasValidCrc()) {
            throw new BatchFormatException(BatchProblem.CRC, "batch at offset " + base);
        }
        BatchReader records = new BatchReader(codec, maxBytes);
        reader = records;
        open(records, offset);
        return records;
    }

    private void open(BatchReader records, long offset) {
        records.open(view, offset, Long.MAX_VALUE);
        // Messages keep slices of the decompressed bytes, so the reader must not reuse them.
        records.detach();
        lastPassed = offset - 1;
        onRecord = records.next();
    }
}
