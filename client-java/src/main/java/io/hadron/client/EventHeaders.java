package io.hadron.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.internal.text.UriText;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the headers with which an event is published. A program that forwards a message copies its
 * headers and adds its own. Readers disagree on which of two counts, so a header that has one value
 * by its specification is published once.
 */
final class EventHeaders {
    private static final String VERSION = "ce_specversion";
    private static final String SOURCE = "ce_source";
    private static final String SUBJECT = "ce_subject";
    private static final String SCHEMA = "ce_dataschema";
    private static final String CONTENT_TYPE = "content-type";

    private EventHeaders() {}

    /** Returns the headers of a plain record: the same list, unless a single header is repeated. */
    static List<RecordHeader> ofRecord(List<RecordHeader> headers) {
        List<RecordHeader> kept = null;
        for (int i = 0; i < headers.size(); i++) {
            if (isOverruled(headers, i)) {
                kept = kept == null ? new ArrayList<>(headers.subList(0, i)) : kept;
            } else if (kept != null) {
                kept.add(headers.get(i));
            }
        }
        return kept == null ? headers : kept;
    }

    /** The last header of a name counts. Of ids the first one does, as in an OutTable stream. */
    private static boolean isOverruled(List<RecordHeader> headers, int index) {
        String name = headers.get(index).key();
        if (!isSingle(name)) {
            return false;
        }
        boolean first = name.equals(ReservedHeaders.ID);
        for (int i = first ? 0 : index + 1; i < (first ? index : headers.size()); i++) {
            if (headers.get(i).key().equals(name)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSingle(String name) {
        return name.startsWith("ce_")
                || name.equals("traceparent")
                || name.equals("tracestate")
                || name.equals(ReservedHeaders.DELIVER_AT);
    }

    /**
     * Returns the headers of a valid CloudEvent. An attribute that was set goes before a header of
     * its name, and a header goes before a default.
     */
    static List<RecordHeader> ofCloudEvent(
            Event.Attributes set, List<RecordHeader> given, Supplier<String> newId, String origin) {
        List<RecordHeader> headers = ofRecord(given);
        // With another type it is another event, which must not pass for the one it was copied
        // from.
        String copiedType = text(headers, ReservedHeaders.TYPE);
        List<RecordHeader> identity =
                copiedType == null || copiedType.equals(set.type()) ? headers : List.of();
        List<RecordHeader> all = new ArrayList<>(headers.size() + 6);
        add(all, VERSION, "1.0");
        add(all, ReservedHeaders.TYPE, required("type", set.type()));
        byte[] id = set.id() == null ? value(identity, ReservedHeaders.ID) : null;
        if (id != null) {
            requireValue("id", id.length == 0);
            all.add(new RecordHeader(ReservedHeaders.ID, id));
        } else {
            add(all, ReservedHeaders.ID, set.id() == null ? newId.get() : required("id", set.id()));
        }
        String source = either(set.source(), text(identity, SOURCE));
        add(all, SOURCE, UriText.reference(source == null || source.isEmpty() ? origin : source));
        add(all, SUBJECT, either(set.subject(), text(headers, SUBJECT)));
        add(all, CONTENT_TYPE, either(text(headers, CONTENT_TYPE), set.contentType()));
        for (int i = 0; i < headers.size(); i++) {
            RecordHeader header = headers.get(i);
            byte[] value = header.value();
            switch (header.key()) {
                case VERSION,
                        ReservedHeaders.TYPE,
                        ReservedHeaders.ID,
                        SOURCE,
                        SUBJECT,
                        CONTENT_TYPE -> {}
                case SCHEMA ->
                        add(
                                all,
                                SCHEMA,
                                value == null ? null : UriText.reference(new String(value, UTF_8)));
                case "ce_time" ->
                        add(all, "ce_time", value == null ? null : new String(value, UTF_8));
                default -> {
                    if (value != null || !header.key().startsWith("ce_")) {
                        all.add(header);
                    }
                }
            }
        }
        return all;
    }

    private static String required(String attribute, String value) {
        requireValue(attribute, value.isEmpty());
        return value;
    }

    private static void requireValue(String attribute, boolean empty) {
        if (empty) {
            throw HadronException.of(
                    Fault.of(
                                    ErrorCode.INVALID_REQUEST,
                                    "the " + attribute + " of a CloudEvent is empty")
                            .withAdvice("Set the " + attribute + " to at least one character."));
        }
    }

    private static @Nullable String either(@Nullable String first, @Nullable String second) {
        return first == null ? second : first;
    }

    /** An optional attribute is left out when it is empty: the specification forbids that value. */
    private static void add(List<RecordHeader> headers, String name, @Nullable String text) {
        if (text != null && !text.isEmpty()) {
            headers.add(new RecordHeader(name, text.getBytes(UTF_8)));
        }
    }

    static @Nullable String text(List<RecordHeader> headers, String name) {
        byte[] value = value(headers, name);
        return value == null ? null : new String(value, UTF_8);
    }

    static byte @Nullable [] value(List<RecordHeader> headers, String name) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).key().equals(name)) {
                return headers.get(i).value();
            }
        }
        return null;
    }
}
