package io.hadron.core.tier;

import java.nio.ByteBuffer;

/** A SHA-256 value. */
public record Checksum(long first, long second, long third, long fourth) {
    public static final int BYTES = 32;

    public static Checksum read(ByteBuffer in) {
        return new Checksum(in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }

    public void write(ByteBuffer out) {
        out.putLong(first).putLong(second).putLong(third).putLong(fourth);
    }
}
