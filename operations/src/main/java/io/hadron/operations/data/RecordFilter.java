package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Selects the records that meet all given conditions. */
public final class RecordFilter implements Predicate<Message> {
    public static final RecordFilter ALL = new RecordFilter(null, null, null, null);

    private final @Nullable ByteBuffer key;
    private final @Nullable String type;
    private final @Nullable TextSearch contains;
    private final long beforeMs;
    private final long beforeOffset;

    /**
     * Creates a filter; null = no such condition.
     *
     * @param type the type of a CloudEvent
     * @param contains plain text in the key, the value, or the name or value of a header
     * @param until records lie before this time or offset
     */
    public RecordFilter(
            @Nullable String key,
            @Nullable String type,
            @Nullable String contains,
            @Nullable StartAt until) {
        this.key = key == null ? null : ByteBuffer.wrap(key.getBytes(UTF_8));
        this.type = type;
        this.contains = contains == null || contains.isEmpty() ? null : new TextSearch(contains);
        this.beforeMs =
                until instanceof StartAt.Time(Instant time) ? time.toEpochMilli() : Long.MAX_VALUE;
        this.beforeOffset =
                until instanceof StartAt.Offset(long offset)
                        ? offset
                        : until instanceof StartAt.First ? 0 : Long.MAX_VALUE;
    }

    /**
     * Returns the offset from which no record matches. A time gives none, since timestamps need not
     * rise.
     */
    public long endOffset() {
        return beforeOffset;
    }

    @Override
    public boolean test(Message message) {
        return message.timestamp() < beforeMs
                && message.offset() < beforeOffset
                && (key == null || key.equals(message.keyBuffer()))
                && (type == null || type.equals(message.type()))
                && (contains == null || has(message, contains));
    }

    private static boolean has(Message message, TextSearch text) {
        for (RecordHeader header : message.headers()) {
            byte[] value = header.value();
            if (text.isIn(ByteBuffer.wrap(header.key().getBytes(UTF_8)))
                    || (value != null && text.isIn(ByteBuffer.wrap(value)))) {
                return true;
            }
        }
        return text.isIn(message.keyBuffer()) || text.isIn(message.valueBuffer());
    }
}
