package io.hadron.operations.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.operations.decode.DecodedMessage;
import io.hadron.operations.decode.RecordDecoder;
import io.hadron.operations.decode.SchemaNote;
import io.hadron.operations.decode.SchemaNotes;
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
    private @Nullable RecordDecoder decoder;
    private boolean showsDecoded;
    private boolean showsAddressed;
    private long undecoded;
    private String firstCause = "";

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

    private RecordFilter(RecordFilter plain) {
        key = plain.key;
        type = plain.type;
        contains = plain.contains;
        beforeMs = plain.beforeMs;
        beforeOffset = plain.beforeOffset;
        decoder = plain.decoder;
        showsDecoded = plain.showsDecoded;
        showsAddressed = plain.showsAddressed;
    }

    /** Returns a filter that says whether to read the records for one group or pipeline too. */
    public RecordFilter withAddressed(boolean shows) {
        RecordFilter filter = new RecordFilter(this);
        filter.showsAddressed = shows;
        return filter;
    }

    public boolean showsAddressed() {
        return showsAddressed;
    }

    /**
     * Returns a filter for one thread that also searches decoded keys and values.
     *
     * @param shows whether {@link #shown} decodes too
     */
    public RecordFilter decoding(@Nullable RecordDecoder with, boolean shows) {
        RecordFilter filter = new RecordFilter(this);
        filter.decoder = with;
        filter.showsDecoded = shows;
        return filter;
    }

    public boolean showsDecoded() {
        return showsDecoded;
    }

    /** Returns a match as the caller wants to see it. */
    public Message shown(Message stored) {
        Message message = asEvent(stored);
        return decoder != null && showsDecoded ? decoder.decode(message) : message;
    }

    /** Returns the memory of the latest decoded record. */
    public void release() {
        if (decoder != null) {
            decoder.release();
        }
    }

    /** Returns how many refused records might have matched, had they been decoded. */
    public long undecoded() {
        return undecoded;
    }

    /** Tells people of so many {@link #undecoded} records. */
    public String undecodedNote(long records) {
        return "Records that could not be decoded were searched only as bytes: "
                + records
                + ". "
                + firstCause
                + ".";
    }

    /**
     * Returns the offset from which no record matches. A time gives none, since timestamps need not
     * rise.
     */
    public long endOffset() {
        return beforeOffset;
    }

    @Override
    public boolean test(Message stored) {
        Message message = asEvent(stored);
        return message.timestamp() < beforeMs
                && message.offset() < beforeOffset
                && (type == null || type.equals(message.type()))
                && (key == null || key.equals(message.keyBuffer()) || hasDecodedKey(message, key))
                && (contains == null || has(message, contains) || hasDecoded(message, contains));
    }

    /** A caller who asks for a type gets events in one form, whichever mode they were sent in. */
    private Message asEvent(Message stored) {
        return type == null ? stored : stored.unwrapped();
    }

    private boolean hasDecodedKey(Message message, ByteBuffer wanted) {
        if (decoder == null) {
            return false;
        }
        Message decoded = decoder.decodeKey(message);
        count(message, SchemaNotes.ofKey(decoded));
        return wanted.equals(decoded.keyBuffer());
    }

    private boolean hasDecoded(Message message, TextSearch text) {
        if (decoder == null || !(decoder.decode(message) instanceof DecodedMessage decoded)) {
            return false;
        }
        if (text.isIn(decoded.keyBuffer()) || text.isIn(decoded.valueBuffer())) {
            return true;
        }
        // A key of eight bytes that fits no schema is most likely a plain number.
        ByteBuffer stored = message.keyBuffer();
        boolean numberKey = stored != null && stored.remaining() == Long.BYTES;
        count(
                message,
                numberKey || SchemaNote.hasFailed(decoded.valueSchema())
                        ? decoded.valueSchema()
                        : decoded.keySchema());
        return false;
    }

    private void count(Message message, @Nullable SchemaNote schema) {
        if (schema != null && schema.error() != null && undecoded++ == 0) {
            firstCause =
                    "At " + message.partition() + "/" + message.offset() + ": " + schema.error();
        }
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
