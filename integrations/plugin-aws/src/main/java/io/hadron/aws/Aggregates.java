package io.hadron.aws;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.kinesis.model.HashKeyRange;

/**
 * Unpacks the records that the Kinesis Producer Library has aggregated: four magic bytes, a
 * protobuf message, and the message's MD5.
 */
final class Aggregates {
    private static final int MAGIC = 0xF3899AC2;
    private static final int MD5_BYTES = 16;
    private static final int MAX_HASH_KEY_DIGITS = 39;
    private static final int KEY_TABLE = 1;
    private static final int HASH_KEY_TABLE = 2;
    private static final int RECORDS = 3;
    private static final int KEY_INDEX = 1;
    private static final int HASH_KEY_INDEX = 2;
    private static final int DATA = 3;

    /** A protobuf field. The value of a field with content is its length. */
    private record Field(int number, int value, ByteBuffer content) {
        byte[] bytes() {
            byte[] bytes = new byte[content.remaining()];
            content.get(0, bytes);
            return bytes;
        }
    }

    private Aggregates() {}

    static boolean looksLikeOne(byte[] data) {
        return data.length > Integer.BYTES + MD5_BYTES && ByteBuffer.wrap(data).getInt() == MAGIC;
    }

    /**
     * Data that is no intact aggregate stays one record, so nothing is lost. An aggregate with a
     * key outside the shard gives no record: the library sends all of them again, to the right
     * shards.
     *
     * @param shard the hash keys of the shard that holds the data; null = any
     */
    static List<Event> unpack(@Nullable String key, byte[] data, @Nullable HashKeyRange shard) {
        List<Event> whole = List.of(Event.record(key == null ? null : key.getBytes(UTF_8), data));
        if (!looksLikeOne(data)) {
            return whole;
        }
        int end = data.length - MD5_BYTES;
        byte[] message = Arrays.copyOfRange(data, Integer.BYTES, end);
        if (!Arrays.equals(Bytes.digest("MD5", message), 0, MD5_BYTES, data, end, data.length)) {
            return whole;
        }
        try {
            List<Field> aggregate = fields(ByteBuffer.wrap(message));
            List<Event> parts = parts(aggregate);
            if (parts.isEmpty()) {
                return whole;
            }
            return shard == null || belongsTo(shard, aggregate) ? parts : List.of();
        } catch (BufferUnderflowException
                | IndexOutOfBoundsException
                | IllegalArgumentException e) {
            return whole;
        }
    }

    private static List<Event> parts(List<Field> aggregate) {
        List<byte[]> keys = select(aggregate, KEY_TABLE).stream().map(Field::bytes).toList();
        List<Event> parts = new ArrayList<>();
        for (Field record : select(aggregate, RECORDS)) {
            List<Field> fields = fields(record.content());
            parts.add(
                    Event.record(
                            keys.get(select(fields, KEY_INDEX).get(0).value()),
                            select(fields, DATA).get(0).bytes()));
        }
        return parts;
    }

    private static boolean belongsTo(HashKeyRange shard, List<Field> aggregate) {
        BigInteger first = new BigInteger(shard.startingHashKey());
        BigInteger last = new BigInteger(shard.endingHashKey());
        List<BigInteger> ofKeys =
                select(aggregate, KEY_TABLE).stream()
                        .map(key -> new BigInteger(1, Bytes.digest("MD5", key.bytes())))
                        .toList();
        List<BigInteger> explicit =
                select(aggregate, HASH_KEY_TABLE).stream().map(Aggregates::hashKey).toList();
        return select(aggregate, RECORDS).stream()
                .map(record -> {
                    List<Field> fields = fields(record.content());
                    List<Field> index = select(fields, HASH_KEY_INDEX);
                    return index.isEmpty()
                            ? ofKeys.get(select(fields, KEY_INDEX).get(0).value())
                            : explicit.get(index.get(0).value());
                })
                .allMatch(hash -> hash.compareTo(first) >= 0 && hash.compareTo(last) <= 0);
    }

    private static BigInteger hashKey(Field digits) {
        if (digits.value() > MAX_HASH_KEY_DIGITS) {
            throw new IllegalArgumentException("a hash key beyond 128 bits");
        }
        return new BigInteger(new String(digits.bytes(), UTF_8));
    }

    private static List<Field> select(List<Field> fields, int number) {
        return fields.stream().filter(field -> field.number() == number).toList();
    }

    private static List<Field> fields(ByteBuffer message) {
        ByteBuffer in = message.duplicate();
        List<Field> fields = new ArrayList<>();
        while (in.hasRemaining()) {
            int tag = varint(in);
            int value = varint(in);
            int length =
                    switch (tag & 7) {
                        case 0 -> 0;
                        case 2 -> value;
                        default -> throw new IllegalArgumentException("an unknown wire type");
                    };
            fields.add(new Field(tag >>> 3, value, in.slice(in.position(), length)));
            in.position(in.position() + length);
        }
        return fields;
    }

    private static int varint(ByteBuffer in) {
        int value = 0;
        for (int shift = 0; shift < 28; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number beyond the size of a record");
    }
}
