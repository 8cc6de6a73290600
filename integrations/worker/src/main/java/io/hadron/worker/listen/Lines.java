package io.hadron.worker.listen;

import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** Cuts the bytes of one connection into lines. A line that finds no room is dropped whole. */
final class Lines implements AutoCloseable {
    /**
     * Each connection may keep this much without the shared room, so hoarders cannot stop short
     * lines.
     */
    static final int OWN_BYTES = 8 << 10;

    private static final byte[] NONE = {};
    private static final byte[] BOM = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final Semaphore room;
    private final Consumer<byte[]> lines;
    private final Consumer<String> drops;
    private byte[] line = NONE;
    private int length;
    private boolean skipping;

    /** All connections share the room, which counts bytes. */
    Lines(Semaphore room, Consumer<byte[]> lines, Consumer<String> drops) {
        this.room = room;
        this.lines = lines;
        this.drops = drops;
    }

    void add(byte[] bytes, int count, int limit) {
        int from = 0;
        for (int i = 0; i < count; i++) {
            if (bytes[i] == '\n') {
                append(bytes, from, i - from, limit);
                endLine();
                from = i + 1;
            }
        }
        append(bytes, from, count - from, limit);
    }

    /**
     * The sender has closed the connection in order, so a last line without a line feed is whole.
     */
    void end() {
        if (length > 0) {
            endLine();
        }
    }

    boolean isWithinLine() {
        return length > 0;
    }

    private void append(byte[] bytes, int from, int count, int limit) {
        if (skipping) {
            return;
        }
        if (count > limit - length) {
            drop("A line has more than " + limit + " bytes. Raise the stream's maxRecordSize.");
        } else if (length + count > line.length
                && !grow((int) Math.min(limit, 2L * (length + count)))) {
            drop("Too many long lines arrive at once. Give the worker more memory.");
        } else {
            System.arraycopy(bytes, from, line, length, count);
            length += count;
        }
    }

    private boolean grow(int size) {
        boolean fits = room.tryAcquire(shared(size) - shared(line.length));
        if (fits) {
            line = Arrays.copyOf(line, size);
        }
        return fits;
    }

    private static int shared(int size) {
        return Math.max(0, size - OWN_BYTES);
    }

    private void endLine() {
        if (!skipping) {
            int from =
                    length >= BOM.length && Arrays.equals(line, 0, BOM.length, BOM, 0, BOM.length)
                            ? BOM.length
                            : 0;
            lines.accept(
                    Arrays.copyOfRange(
                            line,
                            from,
                            length > 0 && line[length - 1] == '\r' ? length - 1 : length));
        }
        skipping = false;
        clear();
    }

    private void drop(String reason) {
        drops.accept(reason);
        skipping = true;
        clear();
    }

    private void clear() {
        length = 0;
        if (line.length > OWN_BYTES) {
            room.release(shared(line.length));
            line = NONE;
        }
    }

    @Override
    public void close() {
        if (length > 0) {
            drop("A connection broke or stalled within a line.");
        }
    }
}
