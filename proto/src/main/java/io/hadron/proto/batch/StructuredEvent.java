package io.hadron.proto.batch;

import static io.hadron.proto.batch.JsonScanner.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A CloudEvent in the structured mode of the binding for Kafka, taken apart into the key, value and
 * headers of the binary mode. Its record is stored already and cannot be refused, so only the type
 * is required, as in the binary mode. Not thread-safe.
 */
public final class StructuredEvent {
    /** The header that tells the modes apart. */
    public static final String CONTENT_TYPE = "content-type";

    private static final String MEDIA_TYPE = "application/cloudevents+json";
    private static final int MOST_ATTRIBUTE_BYTES = 256 << 10;
    private static final Pattern ATTRIBUTE = Pattern.compile("[a-z0-9]+");
    private static final Pattern JSON_TYPE =
            Pattern.compile("(?is)\\s*[^/;]+/([^;]*\\+)?json\\s*(;.*)?");

    private final List<RecordHeader> headers = new ArrayList<>();
    private final byte @Nullable [] partitionKey;
    private final @Nullable EventData data;

    /** Tells whether the value of the header {@code content-type} announces the structured mode. */
    public static boolean isAnnouncedBy(@Nullable ByteBuffer contentType) {
        int length = MEDIA_TYPE.length();
        if (contentType == null || contentType.remaining() < length) {
            return false;
        }
        int from = contentType.position();
        for (int i = 0; i < length; i++) {
            if (Character.toLowerCase(contentType.get(from + i) & 0xff) != MEDIA_TYPE.charAt(i)) {
                return false;
            }
        }
        return contentType.remaining() == length
                || "; \t".indexOf(contentType.get(from + length)) >= 0;
    }

    /**
     * Returns the event of a record, or null if the record is no such event or is malformed. Only
     * {@code content-type} selects the mode: a sender may repeat the attributes as headers, and
     * those of the value replace them.
     */
    public static @Nullable StructuredEvent of(
            @Nullable ByteBuffer value, List<RecordHeader> headers) {
        if (value == null || !isAnnouncedBy(first(headers, CONTENT_TYPE))) {
            return null;
        }
        try {
            return new StructuredEvent(fields(value), headers);
        } catch (JsonScanner.Malformed e) {
            return null;
        }
    }

    static @Nullable ByteBuffer first(List<RecordHeader> headers, String name) {
        for (RecordHeader header : headers) {
            if (header.key().equals(name)) {
                byte[] value = header.value();
                return value == null ? null : ByteBuffer.wrap(value);
            }
        }
        return null;
    }

    private static Map<String, ByteBuffer> fields(ByteBuffer value) throws JsonScanner.Malformed {
        JsonScanner in = new JsonScanner(value);
        Map<String, ByteBuffer> fields = new LinkedHashMap<>();
        long bytes = 0;
        require(in.take('{'));
        do {
            ByteBuffer written = in.name();
            bytes += written.remaining();
            require(bytes <= MOST_ATTRIBUTE_BYTES && fields.size() < BatchLimits.MOST_HEADERS);
            String name = new String(JsonScanner.content(written), UTF_8);
            ByteBuffer field = in.value();
            bytes += name.equals("data") || name.equals("data_base64") ? 0 : field.remaining();
            require(fields.put(name, field) == null);
        } while (in.take(','));
        require(bytes <= MOST_ATTRIBUTE_BYTES && in.take('}') && in.isAtEnd());
        fields.values().removeIf(JsonScanner::isNull);
        return fields;
    }

    private StructuredEvent(Map<String, ByteBuffer> fields, List<RecordHeader> stored)
            throws JsonScanner.Malformed {
        ByteBuffer type = fields.get("type");
        require(type != null && JsonScanner.isString(type) && type.remaining() > 2);
        ByteBuffer plain = fields.remove("data");
        ByteBuffer base64 = fields.remove("data_base64");
        require(plain == null || base64 == null);
        Map<String, byte[]> attributes = new LinkedHashMap<>();
        for (Map.Entry<String, ByteBuffer> field : fields.entrySet()) {
            attributes.putIfAbsent(
                    headerName(field.getKey(), fields), JsonScanner.content(field.getValue()));
        }
        if (plain != null) {
            String media =
                    new String(
                            attributes.computeIfAbsent(
                                    CONTENT_TYPE, name -> "application/json".getBytes(UTF_8)),
                            ISO_8859_1);
            boolean isText = JsonScanner.isString(plain) && !isJson(media);
            data = new EventData(plain, isText ? EventData.Form.STRING : EventData.Form.WRITTEN);
        } else {
            data = base64 == null ? null : new EventData(base64, EventData.Form.BASE64);
        }
        partitionKey = attributes.get("ce_partitionkey");
        attributes.forEach((name, value) -> headers.add(new RecordHeader(name, value)));
        for (RecordHeader header : stored) {
            if (!header.key().equals(CONTENT_TYPE) && !attributes.containsKey(header.key())) {
                headers.add(header);
            }
        }
        require(headers.size() <= BatchLimits.MOST_HEADERS);
    }

    /** The pattern's time grows faster than the text, and real media types are short. */
    private static boolean isJson(String mediaType) {
        return JSON_TYPE
                .matcher(mediaType.substring(0, Math.min(mediaType.length(), 256)))
                .matches();
    }

    /**
     * Debezium writes capitals in some names, which SDKs refuse in a header. A name that is invalid
     * in another way keeps its value under a header that is no attribute.
     */
    private static String headerName(String name, Map<String, ByteBuffer> fields) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (!ATTRIBUTE.matcher(lower).matches()
                || (!lower.equals(name) && fields.containsKey(lower))) {
            return "ce-" + name;
        }
        return lower.equals("datacontenttype") ? CONTENT_TYPE : "ce_" + lower;
    }

    /** Returns the attributes, followed by the other headers of the record. */
    public List<RecordHeader> headers() {
        return List.copyOf(headers);
    }

    @Nullable ByteBuffer header(String name) {
        return first(headers, name);
    }

    /** Returns the key of the record, or else the attribute {@code partitionkey}. */
    public @Nullable ByteBuffer key(@Nullable ByteBuffer stored) {
        return stored != null || partitionKey == null ? stored : ByteBuffer.wrap(partitionKey);
    }

    /** Returns the size of the data, or -1 if there is none. */
    int dataSize() {
        return data == null ? -1 : data.size();
    }

    /** Returns the data, which may be a slice of the record's value. */
    public @Nullable ByteBuffer data() {
        return data == null ? null : data.bytes();
    }
}
