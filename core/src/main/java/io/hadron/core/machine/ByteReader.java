package io.hadron.core.machine;

import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the format of {@link ByteWriter}. Compares every count with the remaining bytes before it
 * allocates memory.
 */
public final class ByteReader {

    /** The longest text that can be stored, in characters. */
    public static final int MAX_TEXT_LENGTH = 1024;

    private final ByteBuffer bytes;

    /** Reads from a copy of the buffer's position, which stays unchanged. */
    public ByteReader(ByteBuffer bytes) {
        this.bytes = bytes.slice();
    }

    public boolean atEnd() {
        return !bytes.hasRemaining();
    }

    public int readByte() {
        if (!bytes.hasRemaining()) {
            throw new MalformedConsumerDataException(
                    "data ends too early, at byte " + bytes.position());
        }
        return bytes.get() & 0xff;
    }

    /** Reads a number of 0 or more. */
    public long readNumber() {
        long value = readRaw();
        if (value < 0) {
            throw new MalformedConsumerDataException("negative number at byte " + bytes.position());
        }
        return value;
    }

    private long readRaw() {
        long value = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            int next = readByte();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw new MalformedConsumerDataException("number too long at byte " + bytes.position());
    }

    public int readInt() {
        long value = readNumber();
        if (value > Integer.MAX_VALUE) {
            throw new MalformedConsumerDataException(
                    "number too large at byte " + bytes.position() + ": " + value);
        }
        return (int) value;
    }

    /** Reads a number that may be negative. */
    public long readSigned() {
        long value = readRaw();
        return (value >>> 1) ^ -(value & 1);
    }

    public boolean readFlag() {
        return readByte() != 0;
    }

    /**
     * Reads the number of elements that follow, each of which takes at least {@code leastBytesEach}
     * bytes.
     */
    public int readCount(int leastBytesEach) {
        long count = readNumber();
        if (count > bytes.remaining() / leastBytesEach) {
            throw new MalformedConsumerDataException(
                    "count " + count + " is larger than the remaining data allows");
        }
        return (int) count;
    }

    public String readText() {
        return readText(MAX_TEXT_LENGTH);
    }

    public String readText(int longest) {
        int length = readCount(1);
        if (length > longest) {
            throw new MalformedConsumerDataException("text too long: " + length);
        }
        char[] chars = new char[length];
        for (int i = 0; i < length; i++) {
            chars[i] = (char) readInt();
        }
        return new String(chars);
    }

    public ObjectId readObject() {
        return new ObjectId(readNumber());
    }

    public @Nullable TargetPartition readTarget() {
        long stream = readNumber();
        return stream == 0 ? null : new TargetPartition(new ObjectId(stream), readInt());
    }
}
