package io.hadron.operations.data;

import io.hadron.proto.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Turns the line ends CR and CR LF into LF, without reading ahead. */
public final class AnyLineEnds extends BulkInputStream {
    private final InputStream in;
    private boolean afterReturn;

    public AnyLineEnds(InputStream in) {
        this.in = in;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int end = offset;
        while (end == offset) {
            int count = in.read(into, offset, length);
            if (count <= 0) {
                return count;
            }
            for (int i = offset; i < offset + count; i++) {
                byte next = into[i];
                if (next != '\n' || !afterReturn) {
                    into[end++] = next == '\r' ? (byte) '\n' : next;
                }
                afterReturn = next == '\r';
            }
        }
        return end - offset;
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }

    /** Tells whether the start of a text has carriage returns as its only line ends. */
    public static boolean areNeeded(byte[] head) {
        boolean found = false;
        for (int i = 0; i < head.length; i++) {
            if (head[i] >= 0 && head[i] < ' ' && head[i] != '\r' && head[i] != '\t') {
                return false;
            }
            // A line feed may follow the last byte.
            found |= head[i] == '\r' && i < head.length - 1;
        }
        return found;
    }
}
