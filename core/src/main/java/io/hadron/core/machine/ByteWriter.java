package io.hadron.core.machine;

import io.hadron.core.model.TargetPartition;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes variable-length numbers to a growing array. {@link ByteReader} reads them. */
public final class ByteWriter {

    private byte[] bytes = new byte[64];
    private int used;

    public void writeByte(int value) {
        room(1);
        bytes[used++] = (byte) value;
    }

    /** Writes a number of 0 or more: seven bits per byte, the lowest first. */
    public void writeNumber(long value) {
        room(10);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[used++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[used++] = (byte) rest;
    }

    /** Writes a number that may be negative. Numbers close to 0 take few bytes. */
    public void writeSigned(long value) {
        writeNumber((value << 1) ^ (value >> 63));
    }

    public void writeFlag(boolean value) {
        writeByte(value ? 1 : 0);
    }

    public void writeText(String text) {
        writeNumber(text.length());
        for (int i = 0; i < text.length(); i++) {
            writeNumber(text.charAt(i));
        }
    }

    public void writeTarget(@Nullable TargetPartition target) {
        writeNumber(target == null ? 0 : target.stream().value());
        if (target != null) {
            writeNumber(target.partition());
        }
    }

    public int size() {
        return used;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes, used);
    }

    private void room(int more) {
        if (bytes.length - used < more) {
            bytes = Arrays.copyOf(bytes, bytes.length * 2);
        }
    }
}
