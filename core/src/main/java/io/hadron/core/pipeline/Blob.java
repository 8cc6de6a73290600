package io.hadron.core.pipeline;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An event or an output, by its place in the payloads of a log record. The machine never sees the
 * bytes again after it has logged them.
 */
public final class Blob {
    final PayloadTable.Span span;
    private final int at;
    private final int size;

    Blob(PayloadTable.Span span, int at, int size) {
        this.span = span;
        this.at = at;
        this.size = size;
    }

    /** Returns the offset of the log record, or -1 before {@link OpenRecord#seal}. */
    public long logOffset() {
        return span.logOffset;
    }

    /** Returns the bytes within the value of that log record. */
    public ByteBuffer in(ByteBuffer logRecord) {
        return logRecord.slice(logRecord.position() + PipelineRecords.HEAD_BYTES + at, size);
    }

    public int size() {
        return size;
    }

    int at() {
        return at;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Blob blob
                && span.equals(blob.span)
                && at == blob.at
                && size == blob.size;
    }

    @Override
    public int hashCode() {
        return 31 * at + size;
    }
}
