package io.hadron.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** A range of a file as a stream. Closing it frees nothing unless a subclass does. */
class RangeStream extends InputStream {
    /** Reads at a position, as {@link FileChannel#read(ByteBuffer, long)} does. */
    interface Source {
        int read(ByteBuffer into, long position) throws IOException;
    }

    /** The JDK reads through a direct buffer of the size of the read, and keeps that buffer. */
    private static final int MAX_READ = 1 << 20;

    private final Source source;
    private long position;
    private long left;

    RangeStream(Source source, long position, long length) {
        this.source = source;
        this.position = position;
        this.left = length;
    }

    /** Passes up to {@code length} bytes to a sink, and returns their number. */
    static int copy(InputStream from, int length, SharedStore.Sink to) throws IOException {
        byte[] part = new byte[Math.min(length, 64 << 10)];
        int done = 0;
        while (done < length) {
            int count = from.read(part, 0, Math.min(part.length, length - done));
            if (count < 0) {
                break;
            }
            to.write(done, part, count);
            done += count;
        }
        return done;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (left <= 0) {
            return -1;
        }
        int count =
                source.read(
                        ByteBuffer.wrap(
                                into, offset, (int) Math.min(left, Math.min(length, MAX_READ))),
                        position);
        if (count > 0) {
            position += count;
            left -= count;
        }
        return count;
    }
}
