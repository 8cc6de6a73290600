package io.hadron.proto.batch;

import static io.hadron.proto.batch.RecordBatchLayout.ATTRIBUTES;
import static io.hadron.proto.batch.RecordBatchLayout.CRC;
import static io.hadron.proto.batch.RecordBatchLayout.HEADER_SIZE;
import static io.hadron.proto.batch.RecordBatchLayout.LENGTH;
import static io.hadron.proto.batch.RecordBatchLayout.LOG_OVERHEAD;
import static io.hadron.proto.batch.RecordBatchLayout.RECORD_COUNT;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Copies some records of a batch into a batch of their own. They keep their offsets and their
 * bytes.
 */
public final class BatchExcerpt {
    private BatchExcerpt() {}

    /**
     * Returns a batch with the records from {@code from} up to, not including, {@code to}.
     *
     * @return null if the batch is compressed, or damaged: a new checksum must not hide the damage
     */
    public static @Nullable ByteBuffer of(BatchView batch, long from, long to) {
        if (batch.compression() != Compression.NONE
                || batch.recordCount() != batch.lastOffsetDelta() + 1
                || !batch.hasValidCrc()) {
            return null;
        }
        long first = Math.max(from, batch.baseOffset());
        int count = (int) (Math.min(to, batch.lastOffset() + 1) - first);
        RecordInput input = new RecordInput();
        input.open(batch.buffer(), batch.recordsStart(), batch.end());
        int start = skip(input, first - batch.baseOffset());
        int bytes = skip(input, count) - start;

        ByteBuffer excerpt =
                ByteBuffer.allocate(HEADER_SIZE + bytes)
                        .put(0, batch.buffer(), batch.recordsStart() - HEADER_SIZE, HEADER_SIZE)
                        .put(HEADER_SIZE, batch.buffer(), start, bytes)
                        .putInt(LENGTH, HEADER_SIZE + bytes - LOG_OVERHEAD)
                        .putInt(RECORD_COUNT, count);
        return excerpt.putInt(CRC, Crc.of(excerpt, ATTRIBUTES, excerpt.limit()));
    }

    private static int skip(RecordInput input, long records) {
        for (long i = 0; i < records; i++) {
            input.skip(input.readVarint());
        }
        return (int) input.position();
    }
}
