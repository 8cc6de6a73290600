package io.hadron.storage;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header fields of a record batch (Kafka's format, version 2) that a store uses. All methods
 * read at absolute positions of a big-endian buffer, and do not move its position.
 */
public final class BatchFrame {
    /** Size of a batch without records. */
    public static final int HEADER_BYTES = 61;

    private static final int LENGTH = 8;
    private static final int MAGIC = 16;
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final int LAST_OFFSET_DELTA = 23;
    private static final int MAX_TIMESTAMP = 35;
    private static final int CONTROL_FLAG = 0x20;

    /** Bytes that the length field does not count: the field itself and the base offset. */
    private static final int LENGTH_OVERHEAD = 12;

    private BatchFrame() {}

    public static long baseOffset(ByteBuffer buffer, int at) {
        return buffer.getLong(at);
    }

    public static long lastOffset(ByteBuffer buffer, int at) {
        return buffer.getLong(at) + buffer.getInt(at + LAST_OFFSET_DELTA);
    }

    static boolean isControl(ByteBuffer buffer, int at) {
        return (buffer.getShort(at + ATTRIBUTES) & CONTROL_FLAG) != 0;
    }

    /** Largest timestamp of the batch's records, in milliseconds. */
    public static long maxTimestampMs(ByteBuffer buffer, int at) {
        return buffer.getLong(at + MAX_TIMESTAMP);
    }

    /**
     * Checks the header of a batch, but not its records.
     *
     * @param bytes expected size of the whole batch
     * @param base expected base offset
     * @param last expected last offset
     * @return the problem, or null
     */
    public static @Nullable String headerProblem(
            ByteBuffer buffer, int at, int bytes, long base, long last) {
        if (bytes < HEADER_BYTES) {
            return "a batch of " + bytes + " bytes is shorter than its header";
        }
        if (buffer.order() != ByteOrder.BIG_ENDIAN) {
            return "the buffer is not big-endian";
        }
        if (buffer.get(at + MAGIC) != 2) {
            return "magic " + buffer.get(at + MAGIC) + " instead of 2";
        }
        int length = buffer.getInt(at + LENGTH);
        if (length != bytes - LENGTH_OVERHEAD) {
            return "length field " + length + " in a batch of " + bytes + " bytes";
        }
        if (baseOffset(buffer, at) != base || lastOffset(buffer, at) != last) {
            return "header says offsets "
                    + baseOffset(buffer, at)
                    + ".."
                    + lastOffset(buffer, at)
                    + " instead of "
                    + base
                    + ".."
                    + last;
        }
        return null;
    }

    /** Whether the CRC-32C of the batch is correct. */
    public static boolean crcFits(ByteBuffer buffer, int at, int bytes, CRC32C crc) {
        int position = buffer.position();
        int limit = buffer.limit();
        crc.reset();
        buffer.limit(at + bytes).position(at + ATTRIBUTES);
        crc.update(buffer);
        buffer.limit(limit).position(position);
        return (int) crc.getValue() == buffer.getInt(at + CRC);
    }
}
