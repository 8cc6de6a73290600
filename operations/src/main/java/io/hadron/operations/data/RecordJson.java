package io.hadron.operations.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hadron.client.Delivery;
import io.hadron.client.Message;
import io.hadron.operations.Json;
import io.hadron.operations.LazyJson;
import io.hadron.operations.decode.DecodedMessage;
import io.hadron.operations.decode.SchemaNote;
import io.hadron.operations.decode.SchemaNotes;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to {@link RecordRow}s. Text stays text. Other bytes become Base64, marked by the
 * field {@code keyEncoding} or {@code valueEncoding}.
 */
public final class RecordJson {
    static final String BASE64 = "base64";

    private static final int LAZY_BYTES = 2 << 10;
    private static final int MOST_LAZILY_EMBEDDED = 128 << 10;

    private final boolean jsonValues;
    private final boolean lazy;

    private record Encoded(JsonNode json, @Nullable String encoding) {}

    /**
     * Creates a converter.
     *
     * @param jsonValues whether to embed JSON values instead of quoting them
     */
    public RecordJson(boolean jsonValues) {
        this(jsonValues, false);
    }

    private RecordJson(boolean jsonValues, boolean lazy) {
        this.jsonValues = jsonValues;
        this.lazy = lazy;
    }

    /**
     * Returns a converter that makes no copy of large contents, and embeds no value above 128 KiB.
     * Its rows are only good for {@link Json#write}.
     */
    public static RecordJson forWriting(boolean jsonValues) {
        return new RecordJson(jsonValues, true);
    }

    /** Returns the whole record, with the schemas of a decoded one. */
    public RecordPreview whole(Message message) {
        return new RecordPreview(
                row(message),
                false,
                null,
                false,
                SchemaNotes.ofKey(message),
                SchemaNotes.ofValue(message));
    }

    public RecordRow row(Message message) {
        int redrives = message.redrives();
        return new RecordRow(
                message.stream(),
                message.partition(),
                message.offset(),
                message.term(),
                contents(message),
                DecodedMessage.stored(message) instanceof Delivery delivery
                        ? delivery.attempt()
                        : 0,
                message.offset() >= 0 ? message.recordId() : null,
                redrives > 0 ? redrives : null,
                redrives > 0 ? message.originalId() : null,
                message.offset() >= 0 ? message.workId() : null,
                message.addressee());
    }

    /**
     * A JSON value is embedded as it is written. If parsing the output would not return the same
     * bytes, for instance for a quoted string, {@code valueText} has the exact text.
     */
    public RecordContents contents(Message message) {
        ByteBuffer content = message.valueBuffer();
        boolean embeds =
                jsonValues
                        && content != null
                        && (!lazy || content.remaining() <= MOST_LAZILY_EMBEDDED);
        JsonTrees.Embedded embedded = embeds ? embed(message) : null;
        Encoded key = encode(message.keyBuffer(), SchemaNotes.ofKey(message));
        Encoded value =
                embedded == null
                        ? encode(content, SchemaNotes.ofValue(message))
                        : new Encoded(embedded.json(), null);
        return new RecordContents(
                message.timestamp(),
                key.json,
                key.encoding,
                value.json,
                value.encoding,
                embedded == null || embedded.exact() ? null : encode(content).json,
                headers(message),
                headerOrder(message.headers()));
    }

    private JsonTrees.@Nullable Embedded embed(Message message) {
        // Decoded JSON is valid, and on one line.
        return !lazy
                        && message instanceof DecodedMessage decoded
                        && SchemaNote.isDecoded(decoded.valueSchema())
                ? new JsonTrees.Embedded(
                        Json.raw(Objects.requireNonNull(message.valueText())), true)
                : JsonTrees.embed(message, lazy);
    }

    private Encoded encode(@Nullable ByteBuffer content) {
        return encode(content, null);
    }

    private Encoded encode(@Nullable ByteBuffer content, @Nullable SchemaNote schema) {
        if (content == null) {
            return new Encoded(NullNode.getInstance(), null);
        }
        ByteBuffer heap =
                content.hasArray()
                        ? content
                        : ByteBuffer.allocate(content.remaining()).put(content.duplicate()).flip();
        byte[] bytes = heap.array();
        int from = heap.arrayOffset() + heap.position();
        int length = heap.remaining();
        boolean later = lazy && length > LAZY_BYTES;
        if (!SchemaNote.hasFailed(schema) && Utf8.isValid(bytes, from, from + length)) {
            return new Encoded(
                    later
                            ? LazyJson.of((out, _) -> out.writeUTF8String(bytes, from, length))
                            : TextNode.valueOf(
                                    new String(bytes, from, length, StandardCharsets.UTF_8)),
                    null);
        }
        if (later) {
            return new Encoded(
                    LazyJson.of((out, _) -> out.writeBinary(bytes, from, length)), BASE64);
        }
        byte[] copy = Arrays.copyOfRange(bytes, from, from + length);
        return new Encoded(TextNode.valueOf(Base64.getEncoder().encodeToString(copy)), BASE64);
    }

    /** Returns the headers by name. A repeated name has an array of values. */
    private ObjectNode headers(Message message) {
        ObjectNode headers = Json.object();
        for (RecordHeader header : message.headers()) {
            JsonNode value = header(header.value());
            JsonNode before = headers.get(header.key());
            if (before == null) {
                headers.set(header.key(), value);
            } else if (before instanceof ArrayNode several) {
                several.add(value);
            } else {
                headers.set(header.key(), Json.array().add(before).add(value));
            }
        }
        return headers;
    }

    /**
     * Returns the order of the headers if a name repeats with other names in between, since an
     * object cannot express that. JavaScript also loses the order if a name is a number.
     */
    private static @Nullable List<String> headerOrder(List<RecordHeader> headers) {
        Set<String> seen = new HashSet<>();
        String last = null;
        boolean apart = false;
        for (RecordHeader header : headers) {
            apart |= !seen.add(header.key()) && !header.key().equals(last);
            last = header.key();
            apart |= headers.size() > 1 && isNumber(last);
        }
        return apart ? headers.stream().map(RecordHeader::key).toList() : null;
    }

    private static boolean isNumber(String name) {
        return !name.isEmpty()
                && name.charAt(0) <= '9'
                && name.chars().allMatch(Character::isDigit);
    }

    private JsonNode header(byte @Nullable [] value) {
        Encoded encoded = encode(value == null ? null : ByteBuffer.wrap(value));
        return encoded.encoding == null ? encoded.json : Json.object().set(BASE64, encoded.json);
    }

    /** Returns the bytes as text; null = they are not UTF-8. */
    public static @Nullable String text(byte[] bytes) {
        // A CharsetDecoder needs three times the memory, which matters for records of 100 MiB.
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean replaced =
                text.indexOf('\uFFFD') >= 0
                        && !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes);
        return replaced ? null : text;
    }
}
