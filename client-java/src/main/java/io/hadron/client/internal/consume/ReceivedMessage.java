package io.hadron.client.internal.consume;

import io.hadron.client.Message;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.WorkIds;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A record with its stream, partition and offset. Key and value are slices of the received frame.
 */
class ReceivedMessage implements Message {
    private final Source source;
    private final int leaderEpoch;
    private final long originId;
    private final long offset;
    private final long timestamp;
    private final long producerTimestamp;
    private final List<RecordHeader> headers;

    // Indexes, since a buffer for each of key and value would double the size of a message.
    private final ByteBuffer memory;
    private final int keyAt;
    private final int keyBytes;
    private final int valueAt;
    private final int valueBytes;

    /** The partition of a message. */
    record Source(String stream, int partition) {}

    ReceivedMessage(Source source, int leaderEpoch, long originId, RecordView record) {
        this(source, leaderEpoch, originId, record, record.memory(), record.keyAt());
    }

    private ReceivedMessage(
            Source source,
            int leaderEpoch,
            long originId,
            RecordView record,
            ByteBuffer memory,
            int keyAt) {
        this.source = source;
        this.leaderEpoch = leaderEpoch;
        this.originId = originId;
        this.offset = record.offset();
        this.timestamp = record.timestamp();
        this.producerTimestamp = record.producerTimestamp();
        this.headers = record.headers();
        this.memory = memory;
        this.keyAt = keyAt;
        this.keyBytes = record.keySize();
        this.valueAt = keyAt + (record.valueAt() - record.keyAt());
        this.valueBytes = record.valueSize();
    }

    /** Returns a message that does not refer to its frame. */
    static ReceivedMessage copyOf(
            Source source, int leaderEpoch, long originId, RecordView record) {
        byte[] both = new byte[record.valueAt() - record.keyAt() + Math.max(0, record.valueSize())];
        record.memory().get(record.keyAt(), both);
        return new ReceivedMessage(source, leaderEpoch, originId, record, ByteBuffer.wrap(both), 0);
    }

    @Override
    public final String stream() {
        return source.stream();
    }

    @Override
    public final int partition() {
        return source.partition();
    }

    @Override
    public final long offset() {
        return offset;
    }

    @Override
    public final long term() {
        return leaderEpoch;
    }

    @Override
    public final long originId() {
        return originId;
    }

    @Override
    public final long timestamp() {
        return timestamp;
    }

    @Override
    public final String workId() {
        UUID work = WorkIds.read(producerTimestamp, keyBuffer(), valueBuffer(), headers);
        return work == null ? recordId() : WorkIds.text(work);
    }

    @Override
    public final @Nullable ByteBuffer keyBuffer() {
        return keyBytes < 0 ? null : memory.slice(keyAt, keyBytes);
    }

    @Override
    public final @Nullable ByteBuffer valueBuffer() {
        return valueBytes < 0 ? null : memory.slice(valueAt, valueBytes);
    }

    @Override
    public final byte @Nullable [] key() {
        return copy(keyAt, keyBytes);
    }

    @Override
    public final byte @Nullable [] value() {
        return copy(valueAt, valueBytes);
    }

    private byte @Nullable [] copy(int from, int size) {
        if (size < 0) {
            return null;
        }
        byte[] bytes = new byte[size];
        memory.get(from, bytes);
        return bytes;
    }

    @Override
    public final List<RecordHeader> headers() {
        return headers;
    }

    @Override
    public String toString() {
        return source.stream() + "/" + source.partition() + "/" + offset;
    }
}
