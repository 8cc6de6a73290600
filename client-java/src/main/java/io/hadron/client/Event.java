package io.hadron.client;

import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An event to publish: a plain record of key and value ({@link #record}) or a CloudEvent ({@link
 * #ofType}). The attributes of a CloudEvent travel as headers ({@code ce_type}, {@code ce_id},
 * {@code ce_source}, ...), as in the CloudEvents binding for Kafka.
 *
 * <p>Immutable: each method returns a changed copy. Byte arrays are not copied, so do not change
 * them before {@code publish} returns.
 */
public final class Event {
    /** Partition value that lets the publisher choose the partition. */
    public static final int ANY_PARTITION = -1;

    /** Timestamp value that stands for the time of publishing. */
    public static final long NOW = -1;

    /** The attributes of CloudEvents that have methods of their own, or none. */
    static final Set<String> ATTRIBUTES =
            Set.of(
                    "specversion",
                    "type",
                    "id",
                    "source",
                    "subject",
                    "time",
                    "datacontenttype",
                    "data");

    private static final long FIRST_SECOND = -62_167_219_200L; // 0000-01-01T00:00:00Z
    private static final long LAST_SECOND = 253_402_300_799L; // 9999-12-31T23:59:59Z

    private final byte @Nullable [] key;
    private final byte @Nullable [] value;
    private final List<RecordHeader> headers;
    private final @Nullable Attributes attributes;
    private final Times times;
    private final int partition;

    record Attributes(
            String type,
            @Nullable String id,
            @Nullable String source,
            @Nullable String subject,
            @Nullable String contentType) {}

    /** The delay is that of {@link #deliverAfter}, or null. */
    private record Times(long timestamp, @Nullable Duration delay) {
        static final Times UNSET = new Times(NOW, null);

        /** Returns the times of an event whose header of this name has changed. */
        Times after(String header) {
            return delay != null && header.equals(ReservedHeaders.DELIVER_AT)
                    ? new Times(timestamp, null)
                    : this;
        }
    }

    private Event(
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<RecordHeader> headers,
            @Nullable Attributes attributes,
            Times times,
            int partition) {
        this.key = key;
        this.value = value;
        this.headers = headers;
        this.attributes = attributes;
        this.times = times;
        this.partition = partition;
    }

    /**
     * Creates a CloudEvent with JSON data.
     *
     * @param type the CloudEvents type, for instance {@code order.created}
     * @param json the data
     */
    public static Event ofType(String type, String json) {
        Attributes attributes = new Attributes(type, null, null, null, "application/json");
        return new Event(null, utf8(json), List.of(), attributes, Times.UNSET, ANY_PARTITION);
    }

    /** Creates a CloudEvent with data of any format. Name the format with {@link #contentType}. */
    public static Event ofType(String type, byte[] data) {
        Attributes attributes = new Attributes(type, null, null, null, null);
        return new Event(null, data, List.of(), attributes, Times.UNSET, ANY_PARTITION);
    }

    /**
     * Creates a CloudEvent <b>without a key</b>. This method stays.
     *
     * @deprecated The first argument looks like a key, but is the type. Use {@link #record(String,
     *     String)} for a key and a value, or {@link #ofType(String, String)}.
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the caller must choose
    public static Event of(String type, String json) {
        return ofType(type, json);
    }

    /**
     * Creates a CloudEvent <b>without a key</b>. This method stays.
     *
     * @deprecated The first argument looks like a key, but is the type. Use {@link #record(byte[],
     *     byte[])} for a key and a value, or {@link #ofType(String, byte[])}.
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the caller must choose
    public static Event of(String type, byte[] data) {
        return ofType(type, data);
    }

    /** Creates a plain record. With a key and a null value it is a {@link #tombstone(byte[])}. */
    public static Event record(byte @Nullable [] key, byte @Nullable [] value) {
        return new Event(key, value, List.of(), null, Times.UNSET, ANY_PARTITION);
    }

    /** Creates a plain record of UTF-8 text. */
    public static Event record(@Nullable String key, @Nullable String value) {
        return record(key == null ? null : utf8(key), value == null ? null : utf8(value));
    }

    /** Creates a record that deletes its key from a compacted stream. Its value is null. */
    public static Event tombstone(byte[] key) {
        return record(Objects.requireNonNull(key, "a tombstone needs a key"), null);
    }

    /** As {@link #tombstone(byte[])}, for a key of UTF-8 text. */
    public static Event tombstone(String key) {
        return record(Objects.requireNonNull(key, "a tombstone needs a key"), null);
    }

    /**
     * Sets the key. By default, events with the same key go to the same partition and keep their
     * order.
     */
    public Event key(String value) {
        return key(utf8(value));
    }

    /** Sets the key as bytes; null = no key. */
    public Event key(byte @Nullable [] bytes) {
        return new Event(bytes, value, headers, attributes, times, partition);
    }

    /**
     * Sets the id, the header {@code ce_id}. An OutTable stream stores only one record with each
     * id, and a pipeline drops a trigger that repeats source, id and key. A CloudEvent without an
     * id gets a random one.
     */
    public Event id(String value) {
        Attributes a = attributes;
        if (a == null) {
            return replacingHeader(ReservedHeaders.ID, value);
        }
        return with(new Attributes(a.type, value, a.source, a.subject, a.contentType));
    }

    /** Sets the id as a decimal number. See {@link #id(String)}. */
    public Event id(long value) {
        return id(Long.toString(value));
    }

    /**
     * Keeps the event from consumer groups until this time. Readers without a group see it at once.
     */
    public Event deliverAt(Instant time) {
        return replacingHeader(
                ReservedHeaders.DELIVER_AT,
                Long.toString(time.isBefore(Instant.EPOCH) ? 0 : time.toEpochMilli()));
    }

    /**
     * As {@link #deliverAt}, with a delay that counts from this call.
     *
     * @throws IllegalArgumentException if the delay is negative
     */
    public Event deliverAfter(Duration delay) {
        Checks.that(!delay.isNegative(), "delay is negative: " + delay);
        List<RecordHeader> due = deliverAt(Instant.now().plus(delay)).headers;
        return new Event(key, value, due, attributes, new Times(timestamp(), delay), partition);
    }

    private Event replacingHeader(String name, String text) {
        List<RecordHeader> more = new ArrayList<>(headers.size() + 1);
        for (int i = 0; i < headers.size(); i++) {
            if (!headers.get(i).key().equals(name)) {
                more.add(headers.get(i));
            }
        }
        more.add(text(name, text));
        return new Event(key, value, more, attributes, times.after(name), partition);
    }

    /**
     * Sets the CloudEvents source, a URI reference. Without it, the publisher uses the client's
     * name. Characters that a URI cannot hold are percent-encoded.
     *
     * @throws IllegalStateException if this is a plain record
     */
    public Event source(String value) {
        Attributes a = attributes("source");
        return with(new Attributes(a.type, a.id, value, a.subject, a.contentType));
    }

    /**
     * Sets the CloudEvents subject.
     *
     * @throws IllegalStateException if this is a plain record
     */
    public Event subject(String value) {
        Attributes a = attributes("subject");
        return with(new Attributes(a.type, a.id, a.source, value, a.contentType));
    }

    /**
     * Sets the media type of the data, for instance {@code application/json}.
     *
     * @throws IllegalStateException if this is a plain record
     */
    public Event contentType(String value) {
        Attributes a = attributes("contentType");
        return with(new Attributes(a.type, a.id, a.source, a.subject, value));
    }

    /**
     * Sets the CloudEvents time, at which the occurrence happened. It does not change the record's
     * {@link #timestamp(long)}.
     *
     * @throws IllegalArgumentException if the year is not 0 to 9999
     * @throws IllegalStateException if this is a plain record
     */
    public Event time(Instant value) {
        attributes("time");
        if (value.getEpochSecond() < FIRST_SECOND || value.getEpochSecond() > LAST_SECOND) {
            throw new IllegalArgumentException(
                    "the time of a CloudEvent has a year of four digits, but is "
                            + value
                            + "; were milliseconds taken for seconds?");
        }
        return replacingHeader("ce_time", value.toString());
    }

    /**
     * Sets a CloudEvents extension attribute, or {@code dataschema}.
     *
     * @param name lower-case letters and digits
     * @throws IllegalArgumentException if the name has other characters, or has its own method
     * @throws IllegalStateException if this is a plain record
     */
    public Event extension(String name, String value) {
        attributes("extension");
        Checks.that(
                name.matches("[a-z0-9]+"),
                "the name of an extension has only lower-case letters and digits: " + name);
        Checks.that(!ATTRIBUTES.contains(name), name + " is no extension");
        return replacingHeader("ce_" + name, value);
    }

    /** Adds a header with UTF-8 text. */
    public Event header(String name, @Nullable String text) {
        return header(name, text == null ? null : utf8(text));
    }

    /**
     * Adds a header. Several headers may have the same name, but {@code traceparent}, {@code
     * tracestate} and each attribute of CloudEvents are published once.
     */
    public Event header(String name, byte @Nullable [] bytes) {
        List<RecordHeader> more = new ArrayList<>(headers.size() + 1);
        more.addAll(headers);
        more.add(new RecordHeader(name, bytes));
        return new Event(key, value, more, attributes, times.after(name), partition);
    }

    /** Removes all headers of this name. */
    public Event withoutHeader(String name) {
        List<RecordHeader> rest = new ArrayList<>(headers);
        return rest.removeIf(header -> header.key().equals(name))
                ? new Event(key, value, rest, attributes, times.after(name), partition)
                : this;
    }

    /**
     * Turns a plain record with the header {@code ce_type} into a CloudEvent, which gets the
     * required attributes that it lacks when it is published. Other events stay as they are.
     */
    public Event asCloudEvent() {
        String type = attributes == null ? EventHeaders.text(headers, ReservedHeaders.TYPE) : null;
        return type == null ? this : with(new Attributes(type, null, null, null, null));
    }

    /**
     * Sets the event's time. Without it, the publisher uses the time of publishing.
     *
     * @param epochMs milliseconds since 1970-01-01 UTC
     * @throws IllegalArgumentException if the value is negative
     */
    public Event timestamp(long epochMs) {
        Checks.that(epochMs >= 0, "timestamp is negative: " + epochMs);
        return new Event(
                key, value, headers, attributes, new Times(epochMs, times.delay), partition);
    }

    /**
     * Sends the event to this partition instead of letting the {@link Partitioner} choose.
     *
     * @param index partition, from 0
     * @throws IllegalArgumentException if the index is negative
     */
    public Event partition(int index) {
        Checks.that(index >= 0, "partition is negative: " + index);
        return new Event(key, value, headers, attributes, times, index);
    }

    /** Returns the key, not a copy; null = no key. */
    public byte @Nullable [] key() {
        return key;
    }

    /** Returns the value, not a copy; null = no value. */
    public byte @Nullable [] value() {
        return value;
    }

    /** Returns milliseconds since 1970-01-01 UTC, or {@link #NOW}. */
    public long timestamp() {
        return times.timestamp;
    }

    /** Returns the delay that was set with {@link #deliverAfter}; null = none. */
    public @Nullable Duration delay() {
        return times.delay;
    }

    /** Returns the partition, from 0, or {@link #ANY_PARTITION}. */
    public int partition() {
        return partition;
    }

    /** Returns the CloudEvents type; null for a plain record. */
    public @Nullable String type() {
        return attributes == null ? null : attributes.type;
    }

    /** Returns the id that the program has given; null if the publisher makes one, or none. */
    byte @Nullable [] givenId() {
        String id = attributes == null ? null : attributes.id;
        return id != null ? utf8(id) : EventHeaders.value(headers, ReservedHeaders.ID);
    }

    /** Returns the headers added with {@link #header}, without the CloudEvents attributes. */
    public List<RecordHeader> headers() {
        return headers;
    }

    /**
     * Returns all headers to publish, CloudEvents attributes included.
     *
     * @param newId supplies the id if the event has none
     * @param defaultSource the source if the event has none
     * @throws HadronException.Invalid if the type or the id of a CloudEvent is empty
     */
    public List<RecordHeader> publishedHeaders(
            java.util.function.Supplier<String> newId, String defaultSource) {
        return attributes == null
                ? EventHeaders.ofRecord(headers)
                : EventHeaders.ofCloudEvent(attributes, headers, newId, defaultSource);
    }

    private Attributes attributes(String what) {
        if (attributes == null) {
            throw new IllegalStateException(
                    "a plain record has no " + what + ": begin with Event.ofType(type, data)");
        }
        return attributes;
    }

    private Event with(Attributes changed) {
        return new Event(key, value, headers, changed, times, partition);
    }

    private static RecordHeader text(String name, String value) {
        return new RecordHeader(name, utf8(value));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
