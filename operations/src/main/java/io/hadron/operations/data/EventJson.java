package io.hadron.operations.data;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.core.model.DurationText;
import io.hadron.core.model.Spelling;
import io.hadron.core.model.TimeText;
import io.hadron.operations.Json;
import io.hadron.proto.batch.RecordHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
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
            List.of("stream", "partition", "offset", "term", "attempt");

    private final String line;
    private final JsonParser in;
    private final Map<String, Part> fields = new LinkedHashMap<>();
    private final List<RecordHeader> headers = new ArrayList<>();

    /**
     * A value in the line.
     *
     * @param first the first token: null, a string, or other JSON
     * @param text the decoded string, or the JSON as it is written
     */
    private record Part(JsonToken first, String text) {
        boolean isNull() {
            return first == JsonToken.VALUE_NULL;
        }

        boolean isText() {
            return first == JsonToken.VALUE_STRING;
        }
    }

    private EventJson(String line, JsonParser in) {
        this.line = line;
        this.in = in;
    }

    public static Event parse(String text) {
        // The output of sub -o json is an array with one record per line, so drop the comma.
        String line = text.endsWith("},") ? text.substring(0, text.length() - 1) : text;
        try (JsonParser in = Json.parser(line)) {
            EventJson json = new EventJson(line, in);
            json.read();
            return json.event();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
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
            if (!USED.contains(name) && !IGNORED.contains(name)) {
                String near = Spelling.didYouMean(name, USED);
                throw new IllegalArgumentException(("unknown field " + name + "; " + near).strip());
            }
            in.nextToken();
            if (name.equals("headers")) {
                readHeaders();
            } else if (fields.put(name, part()) != null) {
                throw new IllegalArgumentException("the field " + name + " appears twice");
            }
        }
        if (in.nextToken() != null) {
            throw new IllegalArgumentException("not JSON: there is text after the object");
        }
    }

    private Part part() throws IOException {
        JsonToken first = in.currentToken();
        if (!first.isStructStart()) {
            return new Part(first, in.getText());
        }
        int begin = (int) in.currentTokenLocation().getCharOffset();
        in.skipChildren();
        return new Part(first, line.substring(begin, (int) in.currentLocation().getCharOffset()));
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
                headers.add(header(name, part()));
                continue;
            }
            while (in.nextToken() != JsonToken.END_ARRAY) {
                headers.add(header(name, part()));
            }
        }
    }

    private static RecordHeader header(String name, Part value) throws IOException {
        if (value.first() == JsonToken.START_OBJECT) {
            String base64 = Json.text(Json.parse(value.text()), RecordJson.BASE64);
            if (base64 != null) {
                return new RecordHeader(name, decode("headers." + name, base64));
            }
        }
        return new RecordHeader(
                name, value.isNull() ? null : utf8("headers." + name, value.text()));
    }

    private Event event() throws IOException {
        if (!fields.containsKey("value")) {
            throw new IllegalArgumentException("the field value is missing (null is allowed)");
        }
        Event event = Event.record(bytes("key"), value());
        for (RecordHeader header : inOrder()) {
            event = event.header(header.key(), header.value());
        }
        Part id = fields.get("id");
        if (id != null && !id.isNull()) {
            if (id.first().isStructStart()) {
                throw new IllegalArgumentException("the field id must be a number or a text");
            }
            event = event.id(new String(utf8("id", id.text()), StandardCharsets.UTF_8));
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
        Part exact = fields.get(VALUE_TEXT);
        Part value = fields.get("value");
        if (exact == null || value == null) {
            return bytes("value");
        }
        String embedded = value.isText() ? Json.quoted(value.text()) : value.text();
        boolean same =
                exact.isText()
                        && Json.parse(exact.text())
                                .equals(EventJson::compareByValue, Json.parse(embedded));
        return utf8("value", same ? exact.text() : embedded);
    }

    /** Returns 0 for equal values. Embedding may change the spelling of a number. */
    private static int compareByValue(JsonNode a, JsonNode b) {
        if (a.isNumber() && b.isNumber()) {
            return a.decimalValue().compareTo(b.decimalValue());
        }
        return a.equals(b) ? 0 : 1;
    }

    private byte @Nullable [] bytes(String field) {
        Part part = fields.get(field);
        if (part == null || part.isNull()) {
            return null;
        }
        Part encoding = fields.get(field + "Encoding");
        if (encoding == null || encoding.isNull()) {
            return utf8(field, part.text());
        }
        if (!encoding.text().equals(RecordJson.BASE64)) {
            throw new IllegalArgumentException(
                    field + "Encoding can only be base64, not " + encoding.text());
        }
        return decode(field, part.text());
    }

    /**
     * Returns the headers in their original order. An object cannot express it if a name repeats
     * with other names in between, so the field {@code headerOrder} does.
     */
    private List<RecordHeader> inOrder() throws IOException {
        Part order = fields.get(HEADER_ORDER);
        if (order == null) {
            return headers;
        }
        List<RecordHeader> rest = new ArrayList<>(headers);
        List<RecordHeader> sorted = new ArrayList<>();
        for (var name : Json.parse(order.text())) {
            for (RecordHeader header : rest) {
                if (header.key().equals(name.asText())) {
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
        Part time = fields.get("timestamp");
        if (time == null || time.isNull() || time.text().equals("-1")) {
            return Event.NOW;
        }
        // sub writes exact milliseconds, even for old records, so take the number as it is.
        return fields.containsKey("offset") && time.text().matches("[0-9]{1,18}")
                ? Long.parseLong(time.text())
                : millis(time.text());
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

    private static byte[] decode(String field, String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the field " + field + " is not Base64", e);
        }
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
