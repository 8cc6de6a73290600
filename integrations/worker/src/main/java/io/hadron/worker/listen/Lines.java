package io.hadron.worker.listen;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Cuts the bytes of one connection into lines, or into the messages of another {@link Framing}. A
 * line that finds no room is dropped whole.
 */
final class Lines implements AutoCloseable {
    /**
     * Each connection may keep this much without the shared room, so hoarders cannot stop short
     * lines.
     */
    static final int OWN_BYTES = 8 << 10;

    private static final int TELLING_BYTES = 16;
    private static final byte[] NONE = {};
    private static final byte[] BOM = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final Semaphore room;
    private final Consumer<byte[]> lines;
    private final Consumer<String> drops;
    private byte[] line = NONE;
    private int length;
    private boolean skipping;
    private Framing framing;

    /** The first bytes, until they tell the framing. */
    private String start = "";

    /** The length whose digits are being read. */
    private int announced;

    /** The bytes that a counted message still lacks. */
    private int missing;

    private int limit;

    Lines(Framing framing, Semaphore room, Consumer<byte[]> lines, Consumer<String> drops) {
        this.framing = framing;
        this.room = room;
        this.lines = lines;
        this.drops = drops;
    }

    void add(byte[] bytes, int count, int largest) {
        limit = largest;
        if (framing == Framing.AUTO) {
            detect(new String(bytes, 0, count, ISO_8859_1));
        }
        for (int at = 0; at < count; ) {
            at =
                    framing == Framing.OCTETS
                            ? counted(bytes, at, count)
                            : delimited(bytes, at, count);
        }
    }

    private void detect(String more) {
        framing = Framing.of(start + more);
        if (framing == Framing.OCTETS) {
            // The bytes so far were taken for a line.
            clear();
            add(start.getBytes(ISO_8859_1), start.length(), limit);
        }
        start =
                (start + more)
                        .substring(0, Math.min(TELLING_BYTES, start.length() + more.length()));
    }

    /** Reads up to the end of a message, and returns the next position. */
    private int delimited(byte[] bytes, int from, int count) {
        int delimiter = framing == Framing.NUL ? 0 : '\n';
        int end = from;
        while (end < count && bytes[end] != delimiter) {
            end++;
        }
        append(bytes, from, end - from);
        if (end < count) {
            endLine();
        }
        return end + 1;
    }

    private int counted(byte[] bytes, int at, int count) {
        if (missing > 0) {
            int part = Math.min(missing, count - at);
            append(bytes, at, part);
            missing -= part;
            if (missing == 0) {
                endLine();
            }
            return at + part;
        }
        byte next = bytes[at];
        if (next >= '0' && next <= '9' && announced < Integer.MAX_VALUE / 10) {
            announced = announced * 10 + next - '0';
        } else if (next == ' ' && announced > 0) {
            missing = announced;
            announced = 0;
        } else if (announced > 0 || (next != '\n' && next != '\r' && next != 0)) {
            announced = 0;
            drop(
                    "A message does not begin with its length, so its connection is closed. Check the sender and the setting framing.");
            throw new IllegalStateException("no later message can be found");
        }
        return at + 1;
    }

    /**
     * The sender has closed the connection in order, so a last line without a line feed is whole.
     */
    void end() {
        if (length > 0 && missing == 0) {
            endLine();
        }
    }

    boolean isWithinLine() {
        return length > 0 || announced > 0 || missing > 0;
    }

    private void append(byte[] bytes, int from, int count) {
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
            if (length > 0 && line[length - 1] == '\n') {
                length--;
            }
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
        if (isWithinLine() && !skipping) {
            drop("A connection broke or stalled within a line.");
        }
    }
}
