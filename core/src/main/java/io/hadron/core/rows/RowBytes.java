package io.hadron.core.rows;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a row. A key is the number of its table and the three numbers of its {@link
 * RowKey}, each as a length and that many bytes. A value ends with the CRC-32C of key and value.
 */
final class RowBytes {
    private RowBytes() {}

    static byte[] key(long... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * (1 + Long.BYTES));
        for (long number : numbers) {
            int length = Long.BYTES - Long.numberOfLeadingZeros(number) / Byte.SIZE;
            bytes.put((byte) length);
            for (int i = length - 1; i >= 0; i--) {
                bytes.put((byte) (number >>> (Byte.SIZE * i)));
            }
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    static byte[] key(long table, RowKey key) {
        return key(table, key.first(), key.second(), key.offset());
    }

    static RowKey parse(byte[] key) {
        ByteBuffer bytes = ByteBuffer.wrap(key);
        long _ = number(bytes);
        return new RowKey(number(bytes), number(bytes), number(bytes));
    }

    private static long number(ByteBuffer bytes) {
        long number = 0;
        for (int left = bytes.get(); left > 0; left--) {
            number = number << Byte.SIZE | (bytes.get() & 0xff);
        }
        return number;
    }

    static byte[] seal(byte[] key, byte[] value) {
        return ByteBuffer.allocate(value.length + Integer.BYTES)
                .put(value)
                .putInt(checksum(key, value, value.length))
                .array();
    }

    /** Returns the value without its checksum, or null if that is wrong. */
    static byte @Nullable [] open(byte[] key, byte[] stored) {
        int length = stored.length - Integer.BYTES;
        return length >= 0
                        && ByteBuffer.wrap(stored).getInt(length) == checksum(key, stored, length)
                ? Arrays.copyOf(stored, length)
                : null;
    }

    private static int checksum(byte[] key, byte[] value, int length) {
        CRC32C sum = new CRC32C();
        sum.update(key);
        sum.update(value, 0, length);
        return (int) sum.getValue();
    }
}
