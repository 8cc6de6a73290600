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
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON, and writes records, lists, maps and trees. A record is an object of its {@link
 * JsonComponent}s. Enums and instants are written as their {@code toString}.
 */
public final class Json {
    private static final JsonMapper MAPPER =
            JsonMapper.builder(forgetful().build())
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .enable(SerializationFeature.WRITE_ENUMS_USING_TO_STRING)
                    .addModule(
                            new SimpleModule()
                                    .addSerializer(Record.class, new RecordMapping())
                                    .addSerializer(Enum.class, ToStringSerializer.instance)
                                    .addSerializer(Instant.class, ToStringSerializer.instance))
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
    public static String compact(Object value) {
        return textOf(MAPPER.writer(), value);
    }

    private static String textOf(ObjectWriter writer, Object value) {
        try {
            return writer.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            // The items of a lazy list are made here, and may fail.
            throw e.getCause() instanceof OperationFailure own ? own : new UncheckedIOException(e);
        }
    }

    /** Writes the JSON on one line to a stream, without building the whole text in memory. */
    public static void write(Object value, OutputStream out) throws IOException {
        STREAMING.writeValue(out, value);
    }

    /** Returns the JSON indented. */
    public static String pretty(Object value) {
        return textOf(MAPPER.writerWithDefaultPrettyPrinter(), value);
    }

    /** Returns a tree that is written like the value. Raw and lazy parts stay as they are. */
    public static JsonNode tree(@Nullable Object value) {
        return switch (value) {
            case null -> NullNode.getInstance();
            case JsonNode node -> node;
            case Record record -> {
                ObjectNode node = object();
                RecordMapping.forEachField(record, (name, field) -> node.set(name, tree(field)));
                yield node;
            }
            case Map<?, ?> map -> {
                ObjectNode node = object();
                map.forEach((name, field) -> node.set(name.toString(), tree(field)));
                yield node;
            }
            case Iterable<?> items -> {
                ArrayNode node = array();
                items.forEach(item -> node.add(tree(item)));
                yield node;
            }
            // The mapper would make it a decimal, which has another spelling.
            case Double number -> JsonNodeFactory.instance.numberNode(number);
            default -> MAPPER.valueToTree(value);
        };
    }

    /**
     * Fills a record of texts, flags and trees. A field that is missing, or of another type, is
     * null or false: the caller words the refusal.
     */
    public static <R extends Record> R read(JsonNode object, Class<R> type) {
        return RecordMapping.read(object, type);
    }

    /** Spells {@code NO_WORKER} as {@code no-worker}. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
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
