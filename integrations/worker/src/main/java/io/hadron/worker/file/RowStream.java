package io.hadron.worker.file;

import io.hadron.client.Event;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;

/** The rows of a CSV file as lines of JSON, for the task of a job. */
final class RowStream extends InputStream {
    private final FileCursor rows;
    private ByteBuffer line = ByteBuffer.allocate(0);

    RowStream(FileCursor rows) {
        this.rows = rows;
    }

    @Override
    public int read() throws IOException {
        return fill() ? line.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, line.remaining());
        line.get(into, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        Event row = line.hasRemaining() ? null : rows.next();
        if (row != null) {
            byte[] json = Objects.requireNonNull(row.value());
            line = ByteBuffer.allocate(json.length + 1).put(json).put((byte) '\n').flip();
        }
        return line.hasRemaining();
    }

    @Override
    public void close() {
        rows.close();
    }
}
