package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An event or an output, by its place in the payloads of a log record. The machine never sees the
 * bytes again after it has logged them.
 */
public final class PayloadRef {
    /** The output {@code timeout} of a wait. It is in no log: the driver makes its record. */
    public static final PayloadRef TIMEOUT = new PayloadRef(new PayloadRefCounts.Span(), 0, 0);

    private static final int LARGE_HISTORY_SHARE = 8;

    final PayloadRefCounts.Span span;
    private final int at;
    private final int size;

    PayloadRef(PayloadRefCounts.Span span, int at, int size) {
        this.span = span;
        this.at = at;
        this.size = size;
    }

    /**
     * Returns the offset of the log record or of its first part, or -1 before {@link
     * OpenLogRecord#seal}.
     */
    public long logOffset() {
        return span.logOffset;
    }

    /** Returns the position of that record among the bytes of the log. */
    public long logPosition() {
        return span.position;
    }

    /** Returns the bytes within the value of that log record. */
    public ByteBuffer in(ByteBuffer logRecord) {
        return logRecord.slice(logRecord.position() + PipelineLogCodec.HEAD_BYTES + at, size);
    }

    public int size() {
        return size;
    }

    public boolean isLarge() {
        return size > PipelineLimits.SMALL_BYTES;
    }

    /** Returns a range of the bytes, for reading. */
    public PayloadRef range(int from, int length) {
        return new PayloadRef(
                span, at + Objects.checkFromToIndex(from, from + length, size), length);
    }

    /**
     * Returns what it counts towards {@link PipelineLimits#HISTORY_BYTES}. At its full size, one
     * large instance would displace all others. Part of the stored format.
     */
    long historyBytes() {
        int small = Math.min(size, PipelineLimits.SMALL_BYTES);
        return (long) small + (size - small) / LARGE_HISTORY_SHARE;
    }

    int at() {
        return at;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PayloadRef blob
                && (span.equals(blob.span) || (logOffset() >= 0 && logOffset() == blob.logOffset()))
                && at == blob.at
                && size == blob.size;
    }

    @Override
    public int hashCode() {
        return 31 * at + size;
    }
}
