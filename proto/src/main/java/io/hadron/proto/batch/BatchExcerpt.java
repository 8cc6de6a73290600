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
        if (batch.compression() != Compression.NONE || !batch.hasValidCrc()) {

            return null;
        }

        RecordInput input = new RecordInput();
        input.open(batch.buffer(), batch.recordsStart(), batch.end());
        int start = batch.recordsStart();
        int end = start;
        int count = 0;
        for (int left = batch.recordCount(); left > 0; left--) {
            int size = input.readVarint();
            int next = (int) input.position() + size;
            input.readByte();
            input.readVarlong();
            long offset = batch.baseOffset() + input.readVarint();
            if (offset >= to) {
                break;
            }
            input.skip(next - (int) input.position());
            end = next;
            if (offset < from) {
                start = next;
            } else {
                count++;
            }
        }
        int bytes = end - start;

        ByteBuffer excerpt =
                ByteBuffer.allocate(HEADER_SIZE + bytes)
                        .put(0, batch.buffer(), batch.recordsStart() - HEADER_SIZE, HEADER_SIZE)
                        .put(HEADER_SIZE, batch.buffer(), start, bytes)
                        .putInt(LENGTH, HEADER_SIZE + bytes - LOG_OVERHEAD)
                        .putInt(RECORD_COUNT, count);
        return excerpt.putInt(CRC, Crc.of(excerpt, ATTRIBUTES, excerpt.limit()));
    }
}
