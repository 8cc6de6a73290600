package io.hadron.kafka.net;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * Fills the library's schemas with values that are mostly plausible, so that they reach the
 * handlers.
 */
record RandomRequests(Random random, String topic, Uuid topicId) {
    private static final List<String> ODD_TEXTS =
            List.of(
                    "",
                    ".",
                    "..",
                    "a..b",
                    "_hadron..audit",
                    "a/b",
                    "a~b",
                    "\0\n",
                    "é😀",
                    "(",
                    "-1",
                    "x".repeat(249),
                    "x".repeat(32_767));
    private static final List<Long> ODD_NUMBERS =
            List.of(-1L, -2L, -3L, 2L, 3L, 4L, 32L, 1L << 51, Long.MIN_VALUE, Long.MAX_VALUE);

    /** Returns a whole frame. One in five is damaged after its key and version. */
    byte[] frame(ApiKeys key, short version, int correlation) {
        var header = new RequestHeader(key, version, "fuzz", correlation);
        ByteBuffer head =
                MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion()).buffer();
        Struct body = struct(key.messageType.requestSchemas()[version]);
        int length = head.remaining() + body.sizeOf();
        ByteBuffer frame = ByteBuffer.allocate(4 + length).putInt(length).put(head);
        body.writeTo(frame);
        int place = random.nextInt(FrameRules.PREFIX_BYTES, frame.limit());
        return switch (random.nextInt(10)) {
            case 0 -> frame.put(place, (byte) random.nextInt(256)).array();
            case 1 -> Arrays.copyOf(frame.putInt(0, place - 4).array(), place);
            default -> frame.array();
        };
    }

    private Struct struct(Schema schema) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            struct.set(field, value(field.def.name, field.def.type));
        }
        return struct;
    }

    private @Nullable Object value(String name, Type type) {
        if (type.isNullable() && random.nextInt(3) == 0) {
            return null;
        } else if (type instanceof Schema schema) {
            return struct(schema);
        } else if (type.isArray()) {
            Type element = type.arrayElementType().orElseThrow();
            return Stream.generate(() -> value(name, element))
                    .limit(oneOf(List.of(0, 1, 1, 1, 2, 3)))
                    .toArray();
        } else if (type instanceof TaggedFields) {
            return new TreeMap<Integer, Object>();
        }
        boolean odd = random.nextInt(5) == 0;
        return switch (type.toString().replaceAll("COMPACT_|NULLABLE_", "")) {
            case "BOOLEAN" -> random.nextBoolean();
            case "INT8" -> (byte) number(name, odd, Byte.MAX_VALUE);
            case "INT16" -> (short) number(name, odd, Short.MAX_VALUE);
            case "INT32" -> (int) number(name, odd, Integer.MAX_VALUE);
            case "INT64" -> number(name, odd, Long.MAX_VALUE);
            case "UUID" -> odd ? new Uuid(random.nextInt(2), random.nextInt(2)) : topicId;
            case "STRING" -> odd ? oneOf(ODD_TEXTS) : text(name);
            case "BYTES" -> bytes();
            case "RECORDS" -> odd ? MemoryRecords.readableRecords(bytes()) : Requests.records(10);
            default -> throw new IllegalArgumentException("no values for " + type);
        };
    }

    private long number(String name, boolean odd, long largest) {
        if (odd) {
            return Math.clamp(oneOf(ODD_NUMBERS), -largest - 1, largest);
        }
        return switch (name) {
            case "session_timeout_ms", "transaction_timeout_ms" -> 6_000;
            case "resource_type" -> oneOf(List.of(2, 2, 4, 32));
            case "session_id" -> 0;
            default ->
                    name.matches(".*(_id|epoch)")
                            ? oneOf(List.of(-1, -1, 0, 1))
                            : random.nextInt(2);
        };
    }

    private String text(String name) {
        return switch (name) {
            case "name" -> oneOf(List.of(topic, topic, topic, "retention.ms", "cleanup.policy"));
            case "value" -> oneOf(List.of("compact", "100000", "earliest"));
            case "protocol_type" -> "consumer";
            case "member_id" -> oneOf(List.of("", topicId.toString()));
            case "group_id" -> "group-" + random.nextInt(4);
            default -> topic;
        };
    }

    private ByteBuffer bytes() {
        byte[] bytes = new byte[random.nextInt(80)];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
