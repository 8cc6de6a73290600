package io.hadron.operations;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and writes JSON. Fields keep their order. */
public final class Json {
    private static final JsonMapper MAPPER =
            JsonMapper.builder(forgetful().build())
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .build();

    private static final ObjectWriter STREAMING =
            MAPPER.writer()
                    // Without this, emojis would be escaped here, but not by writeValueAsString.
                    .with(JsonGenerator.Feature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
                    .without(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                    .without(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
                    .without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);

    /** Records may be larger than Jackson's default limits. */
    private static final JsonFactory LINES =
            forgetful()
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxStringLength(Integer.MAX_VALUE)
                                    .maxNumberLength(Integer.MAX_VALUE)
                                    .build())
                    .build();

    private static final int SHORT_TEXT_BYTES = 4 << 10;

    private Json() {}

    /**
     * By default a factory keeps thousands of field names of any length, which callers of a node
     * choose.
     */
    private static JsonFactoryBuilder forgetful() {
        return new JsonFactoryBuilder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES);
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** Parses one value. Fails if other text follows it. */
    public static JsonNode parse(String text) throws JsonProcessingException {
        try {
            return MAPPER.readTree(text);
        } catch (NumberFormatException e) {
            throw new JsonParseException(null, "a number is out of range", e);
        }
    }

    /** Parses tokens one by one, with their positions in the text. */
    public static JsonParser parser(String text) throws IOException {
        return LINES.createParser(text.toCharArray());
    }

    /** As {@link #parser(String)}, for UTF-8. A long text is not copied. */
    public static JsonParser parser(byte[] text, int from, int to) throws IOException {
        return to - from <= SHORT_TEXT_BYTES
                ? LINES.createParser(new String(text, from, to - from, StandardCharsets.UTF_8))
                : LINES.createParser(
                        new InputStreamReader(
                                new ByteArrayInputStream(text, from, to - from),
                                StandardCharsets.UTF_8));
    }

    /** Returns the text as a JSON string. */
    public static String quoted(String text) {
        return compact(JsonNodeFactory.instance.textNode(text));
    }

    /** Creates a value that is written exactly like this text, which must be valid JSON. */
    public static JsonNode raw(String json) {
        return JsonNodeFactory.instance.rawValueNode(new RawValue(json));
    }

    /** Returns the JSON on one line. */
    public static String compact(JsonNode node) {
        try {
            return MAPPER.writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the JSON on one line to a stream, without building the whole text in memory. */
    public static void write(JsonNode node, OutputStream out) throws IOException {
        STREAMING.writeValue(out, node);
    }

    /** Returns the JSON indented. */
    public static String pretty(JsonNode node) {
        return node.toPrettyString();
    }

    /** Returns a text field; null = missing or not text. */
    public static @Nullable String text(JsonNode node, String field) {
        JsonNode value = node.get(field);
        return value == null || !value.isTextual() ? null : value.textValue();
    }

    /** Returns the items of an array as texts. */
    public static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
