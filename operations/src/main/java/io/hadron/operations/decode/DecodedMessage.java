package io.hadron.operations.decode;

import io.hadron.client.Message;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record with JSON in place of its key or value, as far as they could be decoded. */
public final class DecodedMessage implements Message, SchemaNotes {
    /** A key or value as it is shown. */
    record Part(@Nullable ByteBuffer bytes, @Nullable SchemaNote schema) {}

    private final Message stored;
    private final Part key;
    private final Part value;

    DecodedMessage(Message stored, Part key, Part value) {
        this.stored = stored;
        this.key = key;
        this.value = value;
    }

    /** Returns the record as it was read. */
    public static Message stored(Message message) {
        return message instanceof DecodedMessage decoded ? decoded.stored : message;
    }

    @Override
    public @Nullable SchemaNote keySchema() {
        return key.schema;
    }

    @Override
    public @Nullable ByteBuffer keyBuffer() {
        return key.bytes == null ? null : key.bytes.duplicate();
    }

    @Override
    public @Nullable SchemaNote valueSchema() {
        return value.schema;
    }

    @Override
    public @Nullable ByteBuffer valueBuffer() {
        return value.bytes == null ? null : value.bytes.duplicate();
    }

    @Override
    public String stream() {
        return stored.stream();
    }

    @Override
    public int partition() {
        return stored.partition();
    }

    @Override
    public long offset() {
        return stored.offset();
    }

    @Override
    public long term() {
        return stored.term();
    }

    @Override
    public long originId() {
        return stored.originId();
    }

    @Override
    public int redrives() {
        return stored.redrives();
    }

    @Override
    public String workId() {
        return stored.workId();
    }

    @Override
    public @Nullable String addressee() {
        return stored.addressee();
    }

    @Override
    public long timestamp() {
        return stored.timestamp();
    }

    @Override
    public List<RecordHeader> headers() {
        return stored.headers();
    }
}
