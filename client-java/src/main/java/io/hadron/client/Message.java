package io.hadron.client;

import io.hadron.proto.batch.Origins;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.RedriveAddress;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.batch.WorkIds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A record read from a stream. Immutable and thread-safe; it stays valid after the consumer or
 * reader is closed.
 */
public interface Message {
    /** Returns the stream as {@code namespace/name}. */
    String stream();

    /** Returns the partition, from 0. */
    int partition();

    /** Returns the message's position in its partition, from 0. */
    long offset();

    /** Returns the low 31 bits of the term in which the leader wrote the record. */
    long term();

    /**
     * Returns the random id of the term in which the record was first written. Mirrors and backups
     * keep it. It is 0 for a record from below feature level 14.
     */
    default long originId() {
        return 0;
    }

    /**
     * Returns an id that no other record gets, in any cluster. The record keeps it in mirrors and
     * restores. An offset is no such id: it comes again after a restore or a forced recovery.
     *
     * <p>A record from below feature level 14 has the id {@code NAMESPACE/STREAM/PARTITION/OFFSET}.
     * Only other records from below that level can share it.
     */
    default String recordId() {
        return originId() == 0
                ? stream() + "/" + partition() + "/" + offset()
                : Origins.recordId(originId(), offset());
    }

    /**
     * Returns the id by which to drop repeated work. A redelivery keeps it, and from feature level
     * 20 on a redrive does too. An event that Hadron has made, such as the output of a stage, also
     * keeps it if it is made again after a restore. For other records it is the {@link #recordId}
     * that they had at first.
     */
    default String workId() {
        UUID work = WorkIds.read(timestamp(), keyBuffer(), valueBuffer(), headers());
        return work == null ? recordId() : WorkIds.text(work);
    }

    /** Returns how often the record was sent back from a dead-letter stream; 0 = never. */
    default int redrives() {
        String count = header(ReservedHeaders.REDRIVES);
        return count != null
                        && count.matches("[0-9]{1,9}")
                        && RedriveAddress.checksum(keyBuffer(), valueBuffer())
                                .equals(header(ReservedHeaders.REDRIVEN_SUM))
                ? Integer.parseInt(count)
                : 0;
    }

    /**
     * Returns the {@link #recordId} that the record had before its first redrive. To drop repeated
     * work, use {@link #workId}.
     */
    default String originalId() {
        String first = redrives() > 0 ? header(ReservedHeaders.ORIGINAL_ID) : null;
        return first == null ? recordId() : first;
    }

    /**
     * Returns {@code Group/NAME} or {@code Pipeline/NAME} if only that group or pipeline gets the
     * record. It is null for other records, and unless a reader {@link ReaderBuilder#withAddressed}
     * has read the record.
     */
    default @Nullable String addressee() {
        return null;
    }

    /** Returns milliseconds since 1970-01-01 UTC. */
    long timestamp();

    /** Returns the key without copying it; null = no key. Do not write to the buffer. */
    @Nullable ByteBuffer keyBuffer();

    /** Returns the value without copying it; null = no value. Do not write to the buffer. */
    @Nullable ByteBuffer valueBuffer();

    /** Returns all headers in the order in which the publisher added them. */
    List<RecordHeader> headers();

    /** Returns a copy of the key; null = no key. */
    default byte @Nullable [] key() {
        return copy(keyBuffer());
    }

    /** Returns a copy of the value; null = no value. */
    default byte @Nullable [] value() {
        return copy(valueBuffer());
    }

    /**
     * Returns whether the record has a key and a null value. An empty value is no tombstone, nor is
     * a dead letter that was too large to be copied whole.
     */
    default boolean isTombstone() {
        return valueBuffer() == null
                && keyBuffer() != null
                && header("hadron-dl-truncated") == null;
    }

    /** Returns the key decoded as UTF-8; null = no key. */
    default @Nullable String keyText() {
        return text(keyBuffer());
    }

    /** Returns the value decoded as UTF-8; null = no value. */
    default @Nullable String valueText() {
        return text(valueBuffer());
    }

    /**
     * Returns the decoded value.
     *
     * @throws IllegalArgumentException if the record has no value, or the codec refuses it
     */
    default <T> T decode(Codec<T> codec) {
        byte[] bytes = value();
        if (bytes == null) {
            throw new IllegalArgumentException("the record has no value");
        }
        return codec.decode(bytes);
    }

    /**
     * Returns the value of the last header with this name, decoded as UTF-8; null = no such header.
     */
    default @Nullable String header(String name) {
        List<RecordHeader> all = headers();
        for (int i = all.size() - 1; i >= 0; i--) {
            byte[] value = all.get(i).value();
            if (all.get(i).key().equals(name) && value != null) {
                return new String(value, StandardCharsets.UTF_8);
            }
        }
        return null;
    }

    /**
     * Returns a structured CloudEvent as it would be in the binary mode: its data is the value, and
     * its attributes are headers. Any other message is returned as it is. Pipelines with triggers
     * and groups with types deliver this form by themselves. Settle the original delivery.
     */
    default Message unwrapped() {
        return UnwrappedMessage.of(this);
    }

    /** Returns the CloudEvents type; null = the message is no CloudEvent. */
    default @Nullable String type() {
        return header("ce_type");
    }

    /** Returns the CloudEvents id; null = none. */
    default @Nullable String id() {
        return header("ce_id");
    }

    /** Returns the CloudEvents source; null = none. */
    default @Nullable String source() {
        return header("ce_source");
    }

    /** Returns the CloudEvents subject; null = none. */
    default @Nullable String subject() {
        return header("ce_subject");
    }

    /** Returns the media type of the value; null = none. */
    default @Nullable String contentType() {
        return header("content-type");
    }

    /**
     * Returns the CloudEvents time, or the record's timestamp if the publisher has set none.
     *
     * @throws java.time.format.DateTimeParseException if the header {@code ce_time} is no time
     */
    default Instant time() {
        String time = header("ce_time");
        return time == null
                ? Instant.ofEpochMilli(timestamp())
                : OffsetDateTime.parse(time).toInstant();
    }

    /** Returns the CloudEvents extension attributes, and {@code dataschema}, by name. */
    default Map<String, String> extensions() {
        Map<String, String> extensions = new LinkedHashMap<>();
        for (RecordHeader header : headers()) {
            byte[] value = header.value();
            if (value != null
                    && header.key().startsWith("ce_")
                    && !Event.ATTRIBUTES.contains(header.key().substring(3))) {
                extensions.put(
                        header.key().substring(3), new String(value, StandardCharsets.UTF_8));
            }
        }
        return extensions;
    }

    /**
     * Returns the result of a parser for the value as UTF-8 text.
     *
     * @throws IllegalArgumentException if the record has no value
     */
    default <T> T as(Function<String, T> parser) {
        String text = valueText();
        if (text == null) {
            throw new IllegalArgumentException("the record has no value");
        }
        return parser.apply(text);
    }

    private static byte @Nullable [] copy(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    private static @Nullable String text(@Nullable ByteBuffer buffer) {
        byte[] bytes = copy(buffer);
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }
}
