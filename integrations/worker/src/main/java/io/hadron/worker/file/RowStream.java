package io.hadron.worker.file;

import io.hadron.proto.BulkInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The rows of a CSV file as lines of JSON, for the task of a job. */
final class RowStream extends BulkInputStream {
    /** Supplies the next row; null at the end. */
    @FunctionalInterface
    interface Reader {
        @Nullable Row next() throws IOException;
    }

    private final Reader rows;
    private final Runnable closing;
    private ByteBuffer line = ByteBuffer.allocate(0);

    RowStream(Reader rows, Runnable closing) {
        this.rows = rows;
        this.closing = closing;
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
        Row row = line.hasRemaining() ? null : rows.next();
        if (row != null) {
            byte[] json = row.value();
            line = ByteBuffer.allocate(json.length + 1).put(json).put((byte) '\n').flip();
        }
        return line.hasRemaining();
    }

    @Override
    public void close() {
        closing.run();
    }
}
