package io.hadron.operations.data;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.hadron.client.Event;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.Spelling;
import io.hadron.core.model.TimeText;
import io.hadron.operations.Json;
import io.hadron.operations.JsonProblems;
import io.hadron.proto.batch.BatchLimits;
import io.hadron.proto.batch.RecordHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses records of the form {@code {"key": ..., "value": ..., "headers": {...}}}, as {@code hadron
 * sub} writes them. Publishing its output creates identical records. A value that is not a JSON
 * string is published as it is written in the line.
 *
 * <p>Failures are {@link IllegalArgumentException}; their message names the mistake.
 */
public final class EventJson {
    static final String VALUE_TEXT = "valueText";
    static final String HEADER_ORDER = "headerOrder";

    private static final List<String> USED =
            List.of(
                    "key",
                    "value",
                    "headers",
                    "timestamp",
                    "id",
                    "keyEncoding",
                    "valueEncoding",
                    VALUE_TEXT,
                    HEADER_ORDER);

    /** {@code hadron sub} writes these fields, but a new record gets its own values. */
    private static final List<String> IGNORED =
            List.of(
                    "stream",
                    "partition",
                    "offset",
                    "term",
                    "attempt",
                    "recordId",
                    "redrives",
                    "originalId",
                    "workId",
                    "addressee",
                    "idempotencyKey");

    /**
     * Fields that describe a record are decoded to strings and trees, which are many times larger
     * than their text.
     */
    private static final int MOST_SMALL_FIELD_BYTES = 128 << 10;

    private final JsonInput in;
    private final int mostDecodedBytes;
    private final Map<String, JsonSlice> fields = new LinkedHashMap<>();
    private final List<Map.Entry<String, JsonSlice>> headers = new ArrayList<>();

    private EventJson(JsonInput in, int mostDecodedBytes) {
        this.in = in;
        this.mostDecodedBytes = mostDecodedBytes;
    }

    public static Event parse(String text) {
        return parse(utf8("value", text));
    }

    public static Event parse(byte[] line) {
        return parse(line, 0, line.length, Integer.MAX_VALUE);
    }

    /** A line goes on after its record. */
    public static final class TrailingText extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        TrailingText() {
            super("not JSON: there is text after the object");
        }
    }

    /** Parses a line of a request inside a node, with little memory beside the record. */
    public static Event parseBounded(byte[] input, int from, int to) {
        return parse(input, from, to, MOST_SMALL_FIELD_BYTES);
    }

    private static Event parse(byte[] input, int from, int to, int mostDecodedBytes) {
        if (!Utf8.isValid(input, from, to)) {
            throw new IllegalArgumentException(Events.NOT_UTF8);
        }
        // The output of sub -o json is an array with one record per line, so drop the comma.
        boolean comma = to - from > 1 && input[to - 2] == '}' && input[to - 1] == ',';
        try (JsonInput in = new JsonInput(input, from, comma ? to - 1 : to)) {
            EventJson json = new EventJson(in, mostDecodedBytes);
            json.read();
            return json.event();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not JSON: " + JsonProblems.text(e), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read() throws IOException {
        if (in.nextToken() != JsonToken.START_OBJECT) {
            throw new IllegalArgumentException(
                    "not a JSON object with the field value; for a JSON array, run jq -c '.[]'"
                            + " FILE first");
        }
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = in.currentName();
            if (name.equals("keySchema") || name.equals("valueSchema")) {
                throw new IllegalArgumentException(
                        "the record was decoded, so its readers would get JSON; read it without --decode and --schema-registry, or remove the field "
                                + name);
            }
            if (!USED.contains(name) && !IGNORED.contains(name)) {
                String near = Spelling.didYouMean(name, USED);
                String advice =
                        near.isBlank()
                                ? "the contents of a record go into the field value"
                                : near.strip();
                throw new IllegalArgumentException("unknown field " + name + "; " + advice);
            }
            in.nextToken();
            if (name.equals("headers")) {
                readHeaders();
            } else if (fields.put(name, in.slice()) != null) {
                throw new IllegalArgumentException("the field " + name + " appears twice");
            }
        }
        if (in.nextToken() != null) {
            throw new TrailingText();
        }
    }

    private String small(String field, JsonSlice part) {
        if (part.length() > mostDecodedBytes) {
            throw new IllegalArgumentException("the field " + field + " is longer than 128 KiB");
        }
        return part.text(field);
    }

    private void readHeaders() throws IOException {
        if (in.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        if (in.currentToken() != JsonToken.START_OBJECT) {
            throw new IllegalArgumentException("headers must be an object of names and values");
        }
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String name = in.currentName();
            if (in.nextToken() != JsonToken.START_ARRAY) {
                addHeader(name);
                continue;
            }
            while (in.nextToken() != JsonToken.END_ARRAY) {
                addHeader(name);
            }
        }
    }

    private void addHeader(String name) throws IOException {
        if (headers.size() == BatchLimits.MOST_HEADERS) {
            throw new IllegalArgumentException(
                    "a record has at most " + BatchLimits.MOST_HEADERS + " headers");
        }
        headers.add(Map.entry(name, in.slice()));
    }

    private RecordHeader header(String name, JsonSlice value) throws IOException {
        String field = "headers." + name;
        JsonSlice base64 = value.field(RecordJson.BASE64);
        if (base64 != null && base64.isText()) {
            return new RecordHeader(name, base64.base64(field));
        }
        return new RecordHeader(name, value.isNull() ? null : value.bytes(field));
    }

    private Event event() throws IOException {
        if (!fields.containsKey("value")) {
            throw new IllegalArgumentException("the field value is missing (null is allowed)");
        }
        Event event = Event.record(bytes("key"), value());
        for (RecordHeader header : inOrder()) {
            event = event.header(header.key(), header.value());
        }
        JsonSlice id = fields.get("id");
        if (id != null && !id.isNull()) {
            if (id.isContainer()) {
                throw new IllegalArgumentException("the field id must be a number or a text");
            }
            event = event.id(small("id", id));
        }
        long timestamp = timestamp();
        if (timestamp < Event.NOW) {
            throw new IllegalArgumentException("the timestamp is before 1970");
        }
        return timestamp == Event.NOW ? event : event.timestamp(timestamp);
    }

    /**
     * Returns the value's bytes. The field {@code valueText} has the exact text, unless the user
     * has changed {@code value} since.
     */
    private byte @Nullable [] value() throws IOException {
        JsonSlice exact = fields.get(VALUE_TEXT);
        JsonSlice value = fields.get("value");
        if (exact == null || value == null) {
            return bytes("value");
        }
        byte[] embedded =
                value.isText() && value.length() <= mostDecodedBytes
                        ? utf8("value", Json.quoted(value.text("value")))
                        : value.written();
        if (!exact.isText()) {
            return embedded;
        }
        byte[] text = exact.bytes(VALUE_TEXT);
        boolean same =
                Math.max(text.length, embedded.length) > mostDecodedBytes
                        ? JsonSlice.sameTokens(text, embedded)
                        : JsonTrees.same(text, embedded);
        return same ? text : embedded;
    }

    private byte @Nullable [] bytes(String field) {
        JsonSlice part = fields.get(field);
        if (part == null || part.isNull()) {
            return null;
        }
        JsonSlice encoding = fields.get(field + "Encoding");
        if (encoding == null || encoding.isNull()) {
            return part.bytes(field);
        }
        String name = small(field + "Encoding", encoding);
        if (!name.equals(RecordJson.BASE64)) {
            throw new IllegalArgumentException(field + "Encoding can only be base64, not " + name);
        }
        return part.base64(field);
    }

    /**
     * Returns the headers in their original order. An object cannot express it if a name repeats
     * with other names in between, so the field {@code headerOrder} does.
     */
    private List<RecordHeader> inOrder() throws IOException {
        List<RecordHeader> rest = new ArrayList<>(headers.size());
        for (Map.Entry<String, JsonSlice> header : headers) {
            rest.add(header(header.getKey(), header.getValue()));
        }
        JsonSlice order = fields.get(HEADER_ORDER);
        if (order == null) {
            return rest;
        }
        List<RecordHeader> sorted = new ArrayList<>();
        for (String name : JsonTrees.texts(small(HEADER_ORDER, order))) {
            for (RecordHeader header : rest) {
                if (header.key().equals(name)) {
                    sorted.add(header);
                    rest.remove(header);
                    break;
                }
            }
        }
        sorted.addAll(rest);
        return sorted;
    }

    /** Returns milliseconds since 1970, or -1 for the time of publishing. */
    private long timestamp() {
        JsonSlice part = fields.get("timestamp");
        String time = part == null || part.isNull() ? "-1" : small("timestamp", part);
        if (time.equals("-1")) {
            return Event.NOW;
        }
        // sub writes exact milliseconds, even for old records, so take the number as it is.
        return fields.containsKey("offset") && time.matches("[0-9]{1,18}")
                ? Long.parseLong(time)
                : millis(time);
    }

    /** Parses a time of the input. Without a zone it is in UTC. */
    public static long millis(String time) {
        if (time.matches("-?[0-9]+[a-z][0-9a-z]*")) {
            return System.currentTimeMillis()
                    - DurationText.parse(time.replace("-", "")).toMillis();
        }
        if (time.matches("[0-9]{9,10}[.][0-9]{1,9}")) {
            return new BigDecimal(time).movePointRight(3).longValue();
        }
        return time.matches("[0-9]{1,18}")
                ? TimeText.epochMs(Long.parseLong(time))
                : TimeText.parse(time, ZoneOffset.UTC).toEpochMilli();
    }

    public static byte[] utf8(String field, String text) {
        try {
            var bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] exact = new byte[bytes.remaining()];
            bytes.get(exact);
            return exact;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    "the field "
                            + field
                            + " holds half a character, such as \\ud83d without its second"
                            + " half",
                    e);
        }
    }
}
