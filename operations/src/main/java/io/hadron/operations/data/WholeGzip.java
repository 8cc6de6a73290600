package io.hadron.operations.data;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks all members of a gzip file, or fails. The JDK's stream ends without an error when it
 * cannot read the header of a further member.
 */
final class WholeGzip extends GZIPInputStream {
    private static final int TRAILER = 8;

    private final Packed packed;
    private long filled;

    private WholeGzip(Packed packed) throws IOException {
        super(packed, 64 << 10);
        this.packed = packed;
    }

    static InputStream of(InputStream in) throws IOException {
        try {
            return new WholeGzip(new Packed(in));
        } catch (EOFException e) {
            throw named(e);
        }
    }

    /** The JDK gives no message for an end within a header or trailer. */
    private static EOFException named(EOFException early) {
        return early.getMessage() == null ? new EOFException("the gzip file ends early") : early;
    }

    @Override
    protected void fill() throws IOException {
        super.fill();
        filled = packed.count;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int count;
        try {
            count = super.read(into, offset, length);
        } catch (EOFException e) {
            throw named(e);
        }
        if (count < 0) {
            packed.checkEnd(filled - inf.getRemaining() + TRAILER);
        }
        return count;
    }

    private static final class Packed extends FilterInputStream {
        private long count;
        private long endOfData;
        private @Nullable IOException failure;

        Packed(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int read;
            try {
                read = in.read(into, offset, length);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
            int data = read;
            while (data > 0 && isPadding(into[offset + data - 1])) {
                data--;
            }
            if (data > 0) {
                endOfData = count + data;
            }
            count += Math.max(0, read);
            return read;
        }

        /** Tape tools pad a file with zeros, and scripts with a line end. */
        private static boolean isPadding(byte one) {
            return one == 0 || one == '\n' || one == '\r';
        }

        void checkEnd(long endOfLastMember) throws IOException {
            if (failure != null) {
                throw failure;
            }
            byte[] rest = new byte[512];
            while (endOfData <= endOfLastMember) {
                if (read(rest, 0, rest.length) < 0) {
                    return;
                }
            }
            throw new ZipException(
                    "the bytes after byte "
                            + endOfLastMember
                            + " of the gzip file are damaged or not gzip");
        }
    }
}
