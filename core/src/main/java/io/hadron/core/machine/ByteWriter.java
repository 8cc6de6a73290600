package io.hadron.core.machine;

import io.hadron.core.model.TargetPartition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes variable-length numbers to a growing array. {@link ByteReader} reads them. */
public final class ByteWriter {

    /** The most bytes in one of the {@link #toChunks chunks}. */
    public static final int CHUNK_BYTES = (4 << 20) - 64;

    private final List<byte[]> full = new ArrayList<>(0);
    private final Runnable onChunk;
    private int fullBytes;
    private byte[] bytes = new byte[64];
    private int used;

    public ByteWriter() {
        this(() -> {});
    }

    /** Creates a writer that reports each full chunk. */
    public ByteWriter(Runnable onChunk) {
        this.onChunk = onChunk;
    }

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
        return fullBytes + used;
    }

    public byte[] toBytes() {
        return full.isEmpty() ? Arrays.copyOf(bytes, used) : join(toChunks());
    }

    /**
     * Returns the bytes in parts, without the heap for a second copy. All but the last are nearly
     * full.
     */
    public List<byte[]> toChunks() {
        List<byte[]> all = new ArrayList<>(full);
        all.add(Arrays.copyOf(bytes, used));
        return all;
    }

    public static byte[] join(List<byte[]> chunks) {
        ByteBuffer all = ByteBuffer.allocate(chunks.stream().mapToInt(chunk -> chunk.length).sum());
        chunks.forEach(all::put);
        return all.array();
    }

    private void room(int more) {
        if (bytes.length - used < more) {
            if (bytes.length < CHUNK_BYTES) {
                bytes = Arrays.copyOf(bytes, Math.min(CHUNK_BYTES, bytes.length * 2));
            } else {
                full.add(Arrays.copyOf(bytes, used));
                fullBytes += used;
                used = 0;
                onChunk.run();
            }
        }
    }
}
