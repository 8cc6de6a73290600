package io.hadron.client;

import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.StructuredEvent;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A structured CloudEvent, as it would be in the binary mode. */
final class UnwrappedMessage implements Message {
    private final Message stored;
    private final @Nullable ByteBuffer key;
    private final @Nullable ByteBuffer value;
    private final List<RecordHeader> headers;

    private UnwrappedMessage(Message stored, StructuredEvent event) {
        this.stored = stored;
        this.key = event.key(stored.keyBuffer());
        this.value = event.data();
        this.headers = event.headers();
    }

    static Message of(Message stored) {
        StructuredEvent event = StructuredEvent.of(stored.valueBuffer(), stored.headers());
        return event == null ? stored : new UnwrappedMessage(stored, event);
    }

    /** The data may be a structured event itself. */
    @Override
    public Message unwrapped() {
        return this;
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
    public String workId() {
        return stored.workId();
    }

    @Override
    public int redrives() {
        return stored.redrives();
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
    public @Nullable ByteBuffer keyBuffer() {
        return key == null ? null : key.slice();
    }

    @Override
    public @Nullable ByteBuffer valueBuffer() {
        return value == null ? null : value.slice();
    }

    @Override
    public List<RecordHeader> headers() {
        return headers;
    }

    @Override
    public String toString() {
        return stored.toString();
    }
}
