package io.hadron.core.rows;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;

/** The key of a row within its table. The numbers are compared without sign. */
public record RowKey(long first, long second, long offset) implements Comparable<RowKey> {
    /** Lies above all rows. */
    public static final RowKey END = new RowKey(-1, -1, -1);

    public static RowKey of(long offset) {
        return new RowKey(0, 0, offset);
    }

    public RowKey next() {
        return new RowKey(first, second, offset + 1);
    }

    public boolean isBelow(RowKey other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(RowKey other) {
        if (first != other.first) {
            return Long.compareUnsigned(first, other.first);
        }
        return second != other.second
                ? Long.compareUnsigned(second, other.second)
                : Long.compareUnsigned(offset, other.offset);
    }

    void write(ByteWriter out) {
        out.writeSigned(first);
        out.writeSigned(second);
        out.writeSigned(offset);
    }

    static RowKey read(ByteReader in) {
        return new RowKey(in.readSigned(), in.readSigned(), in.readSigned());
    }
}
