package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Reads the header fields of one batch in a heap or direct buffer, without copying and without
 * moving the buffer's position. {@link #wrap} reuses the object for another batch.
 *
 * <p>Only the length is checked, so that all fields and records are inside the buffer. Data from
 * outside must pass {@link BatchValidator} first.
 */
public final class BatchView {
    private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

    private ByteBuffer buffer = NO_BYTES;
    private int start;
    private int size;

    /**
     * Returns a view of the batch that starts at {@code position}.
     *
     * @throws BatchFormatException if the batch extends beyond the buffer's limit, or its length is
     *     invalid
     */
    public static BatchView of(ByteBuffer buffer, int position) {
        return new BatchView().wrap(buffer, position);
    }

    /** As {@link #of}, but reuses this object. */
    public BatchView wrap(ByteBuffer buffer, int position) {
        requireBigEndian(buffer);
        int available = buffer.limit() - position;
        if (available < RecordBatchLayout.HEADER_SIZE) {
            throw new BatchFormatException(
                    BatchProblem.TRUNCATED,
                    available + " bytes are fewer than a batch header needs");
        }
        long length = sizeAt(buffer, position);
        if (length < RecordBatchLayout.HEADER_SIZE || length > available) {
            throw new BatchFormatException(
                    BatchProblem.LENGTH,
                    "size " + length + " , but only " + available + " bytes are available");
        }
        this.buffer = buffer;
        this.start = position;
        this.size = (int) length;
        return this;
    }

    /**
     * Returns the size of the whole batch according to its length field, to find the next batch. At
     * least twelve bytes must be readable. The value is not validated.
     */
    public static long sizeAt(ByteBuffer buffer, int position) {
        return (long) buffer.getInt(position + RecordBatchLayout.LENGTH)
                + RecordBatchLayout.LOG_OVERHEAD;
    }

    /** Sets the offset of the first record in place. The CRC does not cover it. */
    public static void setBaseOffset(ByteBuffer buffer, int position, long baseOffset) {
        buffer.putLong(position + RecordBatchLayout.BASE_OFFSET, baseOffset);
    }

    /**
     * Sets the leader epoch in place. The CRC does not cover it. Use {@link
     * RecordBatchLayout#leaderEpochOf} to derive it from a term.
     */
    public static void setLeaderEpoch(ByteBuffer buffer, int position, int leaderEpoch) {
        buffer.putInt(position + RecordBatchLayout.LEADER_EPOCH, leaderEpoch);
    }

    /**
     * Replaces the producer fields in place and computes the CRC again. Used when a batch that was
     * not sent yet gets a new epoch.
     */
    public static void setProducer(ByteBuffer buffer, int position, ProducerStamp producer) {
        int end = position + of(buffer, position).sizeBytes();
        putProducer(buffer, position, producer);
        putCrc(buffer, position, end);
    }

    static void putProducer(ByteBuffer buffer, int position, ProducerStamp producer) {
        buffer.putLong(position + RecordBatchLayout.PRODUCER_ID, producer.producerId());
        buffer.putShort(position + RecordBatchLayout.PRODUCER_EPOCH, producer.epoch());
        buffer.putInt(position + RecordBatchLayout.BASE_SEQUENCE, producer.baseSequence());
    }

    static void putCrc(ByteBuffer buffer, int position, int end) {
        buffer.putInt(
                position + RecordBatchLayout.CRC,
                Crc.of(buffer, position + RecordBatchLayout.ATTRIBUTES, end));
    }

    static void requireBigEndian(ByteBuffer buffer) {
        if (buffer.order() != ByteOrder.BIG_ENDIAN) {
            throw new IllegalArgumentException("the buffer must be big-endian");
        }
    }

    public long baseOffset() {
        return buffer.getLong(start + RecordBatchLayout.BASE_OFFSET);
    }

    /**
     * Returns the size of the whole batch in bytes, including the base offset and the length field.
     */
    public int sizeBytes() {
        return size;
    }

    /** Returns the low 31 bits of the term, or -1 if the term is not set yet. */
    public int leaderEpoch() {
        return buffer.getInt(start + RecordBatchLayout.LEADER_EPOCH);
    }

    public byte magic() {
        return buffer.get(start + RecordBatchLayout.MAGIC);
    }

    /** Returns the CRC-32C from the header. */
    public int crc() {
        return buffer.getInt(start + RecordBatchLayout.CRC);
    }

    /** Whether the CRC-32C from the header matches the data. */
    public boolean hasValidCrc() {
        return crc() == Crc.of(buffer, start + RecordBatchLayout.ATTRIBUTES, start + size);
    }

    public short attributes() {
        return buffer.getShort(start + RecordBatchLayout.ATTRIBUTES);
    }

    /** Returns the compression of the records, or null if it is unknown. */
    public @Nullable Compression compression() {
        return Compression.byId(attributes() & RecordBatchLayout.COMPRESSION_MASK);
    }

    /**
     * Whether the broker has assigned the timestamps. All of them then equal {@link #maxTimestamp}.
     */
    public boolean isLogAppendTime() {
        return (attributes() & RecordBatchLayout.LOG_APPEND_TIME_FLAG) != 0;
    }

    public boolean isTransactional() {
        return (attributes() & RecordBatchLayout.TRANSACTIONAL_FLAG) != 0;
    }

    public boolean isControl() {
        return (attributes() & RecordBatchLayout.CONTROL_FLAG) != 0;
    }

    public boolean hasDelays() {
        return (attributes() & RecordBatchLayout.DELAYS_FLAG) != 0;
    }

    public int lastOffsetDelta() {
        return buffer.getInt(start + RecordBatchLayout.LAST_OFFSET_DELTA);
    }

    public long lastOffset() {
        return baseOffset() + lastOffsetDelta();
    }

    /** Returns the first offset after this batch. */
    public long nextOffset() {
        return lastOffset() + 1;
    }

    public long baseTimestamp() {
        return buffer.getLong(start + RecordBatchLayout.BASE_TIMESTAMP);
    }

    public long maxTimestamp() {
        return buffer.getLong(start + RecordBatchLayout.MAX_TIMESTAMP);
    }

    public long producerId() {
        return buffer.getLong(start + RecordBatchLayout.PRODUCER_ID);
    }

    public short producerEpoch() {
        return buffer.getShort(start + RecordBatchLayout.PRODUCER_EPOCH);
    }

    public int baseSequence() {
        return buffer.getInt(start + RecordBatchLayout.BASE_SEQUENCE);
    }

    public ProducerStamp producer() {
        return new ProducerStamp(producerId(), producerEpoch(), baseSequence());
    }

    public int recordCount() {
        return buffer.getInt(start + RecordBatchLayout.RECORD_COUNT);
    }

    /** Whether some offsets of the batch have no record, as after compaction. */
    public boolean isThinned() {
        return recordCount() <= lastOffsetDelta();
    }

    ByteBuffer buffer() {
        return buffer;
    }

    /** Returns the index of the first byte of the batch in its buffer. */
    public int position() {
        return start;
    }

    int recordsStart() {
        return start + RecordBatchLayout.RECORDS;
    }

    int end() {
        return start + size;
    }

    @Override
    public String toString() {
        return "batch[offset="
                + baseOffset()
                + " records="
                + recordCount()
                + " bytes="
                + size
                + " compression="
                + compression()
                + " producer="
                + producer()
                + "]";
    }
}
