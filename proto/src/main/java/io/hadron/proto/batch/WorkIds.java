package io.hadron.proto.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The ids of the events that Hadron makes. Such an id follows from the work that made the event, so
 * repeated work gives the same id. Stages and sinks take their idempotency keys from it. A redriven
 * record carries the id of its original.
 *
 * <p>The header holds the id, a dot, and a checksum of the record. A program that copies headers to
 * another record makes other work, and the checksum then voids the id.
 */
public final class WorkIds {
    /** The name of the header. */
    public static final String HEADER = "hadron-work";

    private static final int ID_LENGTH = 36;
    private static final int OFFSET_BITS = 48;
    private static final int PARTITION_BITS = 14;

    /** The first two bits of the low half. All hashed ids have the standard variant, 2. */
    private static final long RECORD_VARIANT = 1;

    private static final int VARIANT_SHIFT = OFFSET_BITS + PARTITION_BITS;

    private WorkIds() {}

    /** Returns the id for these parts. The first part names the kind of work. */
    public static UUID of(String... parts) {
        return UUID.nameUUIDFromBytes(String.join("\n", parts).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the id that stands for a record without a work id, or null if it has no origin. The
     * high half is a set bit and the origin; the low half is variant, partition and offset. {@code
     * EventIdentity} reads these bits too. Part of the stored format, from feature level 20 on.
     */
    public static @Nullable UUID ofRecord(long origin, long partition, long offset) {
        if (origin <= 0 || (partition >>> PARTITION_BITS) != 0 || (offset >>> OFFSET_BITS) != 0) {
            return null;
        }
        return new UUID(
                Long.MIN_VALUE | origin,
                (RECORD_VARIANT << VARIANT_SHIFT) | (partition << OFFSET_BITS) | offset);
    }

    /** Returns an id as users see it. An id from {@link #ofRecord} is that record's own id. */
    public static String text(UUID id) {
        long high = id.getMostSignificantBits();
        long low = id.getLeastSignificantBits();
        return high < 0 && (low >>> VARIANT_SHIFT) == RECORD_VARIANT
                ? Origins.recordId(high & Long.MAX_VALUE, low & ((1L << OFFSET_BITS) - 1))
                : id.toString();
    }

    /**
     * Adds the id to the headers of a record, in place of an earlier one. All else must be final.
     */
    public static void stamp(
            UUID id,
            long timestamp,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers) {
        headers.removeIf(header -> header.key().equals(HEADER));
        headers.add(new RecordHeader(HEADER, sealed(id, timestamp, key, value, headers)));
    }

    /** Returns the id of a record, or null unless Hadron has made exactly this record. */
    public static @Nullable UUID read(RecordView record) {
        return record.header(HEADER) == null
                ? null
                : read(record.producerTimestamp(), record.key(), record.value(), record.headers());
    }

    /** As {@link #read(RecordView)}, from the parts of a record. */
    public static @Nullable UUID read(
            long timestamp,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers) {
        RecordHeader last = headers.isEmpty() ? null : headers.get(headers.size() - 1);
        byte[] text = last != null && last.key().equals(HEADER) ? last.value() : null;
        if (text == null || text.length < ID_LENGTH) {
            return null;
        }
        UUID id = parse(new String(text, 0, ID_LENGTH, StandardCharsets.US_ASCII));
        if (id == null) {
            return null;
        }
        List<RecordHeader> others = headers.subList(0, headers.size() - 1);
        return Arrays.equals(text, sealed(id, timestamp, key, value, others)) ? id : null;
    }

    /** Returns the id that a header names, or null if there is none or it is malformed. */
    public static @Nullable UUID parse(@Nullable String header) {
        try {
            return header == null ? null : UUID.fromString(header);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static byte[] sealed(
            UUID id,
            long timestamp,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers) {
        CRC32C sum = new CRC32C();
        sum.update(
                ByteBuffer.allocate(3 * Long.BYTES)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .putLong(timestamp)
                        .array());
        add(sum, key);
        add(sum, value);
        for (RecordHeader header : headers) {
            byte[] bytes = header.value();
            add(sum, ByteBuffer.wrap(header.key().getBytes(StandardCharsets.UTF_8)));
            add(sum, bytes == null ? null : ByteBuffer.wrap(bytes));
        }
        return (id + "." + HexFormat.of().toHexDigits((int) sum.getValue()))
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static void add(CRC32C sum, @Nullable ByteBuffer field) {
        int size = field == null ? -1 : field.remaining();
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            sum.update(size >> shift);
        }
        if (field != null) {
            sum.update(field.duplicate());
        }
    }
}
