package io.hadron.client.internal.consume;

import io.hadron.client.Message;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RecordView;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record with its stream, partition and offset. Key and value are slices of the received frame.
 */
class ReceivedMessage implements Message {
    private final Source source;
    private final int leaderEpoch;
    private final long offset;
    private final long timestamp;
    private final @Nullable ByteBuffer key;
    private final @Nullable ByteBuffer value;
    private final List<RecordHeader> headers;

    /** The partition of a message. */
    record Source(String stream, int partition) {}

    ReceivedMessage(Source source, int leaderEpoch, RecordView record) {
        this(source, leaderEpoch, record, record.key(), record.value());
    }

    private ReceivedMessage(
            Source source,
            int leaderEpoch,
            RecordView record,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value) {
        this.source = source;
        this.leaderEpoch = leaderEpoch;
        this.offset = record.offset();
        this.timestamp = record.timestamp();
        this.key = key;
        this.value = value;
        this.headers = record.headers();
    }

    /** Returns a message that does not refer to its frame. */
    static ReceivedMessage copyOf(Source source, int leaderEpoch, RecordView record) {
        byte[] key = copy(record.key());
        byte[] value = copy(record.value());
        return new ReceivedMessage(
                source,
                leaderEpoch,
                record,
                key == null ? null : ByteBuffer.wrap(key),
                value == null ? null : ByteBuffer.wrap(value));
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
    public final long timestamp() {
        return timestamp;
    }

    @Override
    public final @Nullable ByteBuffer keyBuffer() {
        return key == null ? null : key.duplicate();
    }

    @Override
    public final @Nullable ByteBuffer valueBuffer() {
        return value == null ? null : value.duplicate();
    }

    @Override
    public final byte @Nullable [] key() {
        return copy(key);
    }

    @Override
    public final byte @Nullable [] value() {
        return copy(value);
    }

    private static byte @Nullable [] copy(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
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
