package io.hadron.worker.file;

import io.hadron.proto.BulkInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.function.BooleanSupplier;

/**
 * Passes text on, at most one line for each read, so that its digest covers just what the reader
 * has taken. An unfinished file has no end: the read fails there, so that no reader takes half a
 * line or half a row for a whole one.
 */
final class LineTap extends BulkInputStream {
    /** The lines after which sixteen bits of the digest go into {@link Stored#heads}. */
    private static final long[] HEADS = {1, 2, 8, 64};

    /** So many zero bytes are a part that an upload has yet to fill. */
    private static final int HOLE = 64;

    private final InputStream text;
    private final BooleanSupplier finished;
    private final byte[] buffer = new byte[32 << 10];
    private int position;
    private int limit;
    private int zeros;
    private long lines;
    private long digest;
    private long heads;
    private boolean withinLine;
    private boolean cutOff;
    private boolean waits;
    private Stored.End end = Stored.End.LINE_END;

    LineTap(InputStream text, Stored before, BooleanSupplier finished) {
        this.text = text;
        this.finished = finished;
        lines = before.lines();
        digest = before.digest();
        heads = before.heads();
    }

    /**
     * Digests are stored, so the function never changes. Unlike SHA, it can go on from its result.
     */
    private static long mix(long digest, int next) {
        long product = (digest + next + 129) * 0x9e3779b97f4a7c15L;
        return product ^ (product >>> 29);
    }

    static long digest(long before, byte[] bytes, int length) {
        long digest = before;
        for (int i = 0; i < length; i++) {
            digest = mix(digest, bytes[i]);
        }
        return digest;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (position == limit && !fill()) {
            return -1;
        }
        int most = Math.min(length, limit - position);
        int count = 0;
        long sum = digest;
        byte next = 0;
        withinLine |= most > 0;
        while (count < most && next != '\n') {
            next = buffer[position + count++];
            // An editor may change the line ends of a file that it corrects.
            if (next != '\r') {
                sum = mix(sum, next);
            }
            zeros = next == 0 ? zeros + 1 : 0;
            if (zeros == HOLE) {
                requireFinished();
            }
        }
        System.arraycopy(buffer, position, into, offset, count);
        position += count;
        digest = sum;
        if (next == '\n') {
            endLine();
        }
        return count;
    }

    private boolean fill() throws IOException {
        try {
            limit = Math.max(0, text.read(buffer));
            position = 0;
        } catch (IOException e) {
            cutOff =
                    e instanceof EOFException
                            || e.getCause() instanceof CharacterCodingException
                            || String.valueOf(e.getMessage()).contains("Truncated");
            if (cutOff) {
                requireFinished();
            }
            throw e;
        }
        if (limit == 0) {
            requireFinished();
            if (withinLine) {
                digest = mix(digest, '\n');
                end = Stored.End.NO_LINE_END;
                endLine();
            }
        }
        return limit > 0;
    }

    private void requireFinished() throws IOException {
        if (waits || !finished.getAsBoolean()) {
            waits = true;
            throw new IOException("the file is unfinished");
        }
    }

    private void endLine() {
        withinLine = false;
        int head = Arrays.binarySearch(HEADS, ++lines);
        if (head >= 0) {
            heads |= (digest & 0xffff) << (16 * head);
        }
    }

    /** True if a complete line has shown that this text does not begin with the stored one. */
    boolean departsFrom(Stored stored) {
        int head = Arrays.binarySearch(HEADS, lines);
        return head >= 0
                && end == Stored.End.LINE_END
                && (short) ((heads ^ stored.heads()) >>> (16 * head)) != 0;
    }

    /** True if a read has failed at the end of an unfinished file. */
    boolean waits() {
        return waits;
    }

    /** True if the bytes have ended within a character or a packed block. */
    boolean isCutOff() {
        return cutOff;
    }

    boolean isBeyond(Stored stored) {
        return withinLine || cutOff || lines > stored.lines();
    }

    long lines() {
        return lines;
    }

    Stored stored(long offset, long header) {
        return new Stored(
                new Position(lines, end == Stored.End.LINE_END ? offset : -1, header),
                digest,
                heads,
                end);
    }
}
