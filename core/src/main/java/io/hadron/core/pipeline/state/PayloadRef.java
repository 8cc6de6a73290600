package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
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

    /**
     * The log records that hold the payloads of a record with a large one. They directly precede
     * that record, which then has only entries. So no replica needs memory for a whole payload, and
     * a range can be read alone.
     *
     * <p>A part is the byte {@code q}, its index as four bytes, and the next 255 KiB of the
     * payloads. Parts whose record was never logged mean nothing.
     */
    public static final class PayloadParts {
        /** With its framing, a part fits a buffer of 256 KiB. */
        private static final int BYTES = 255 << 10;

        private static final int HEAD_BYTES = 5;
        private static final byte MARK = 'q';

        private PayloadParts() {}

        public static boolean isOne(ByteBuffer record) {
            return record.remaining() > HEAD_BYTES && record.get(record.position()) == MARK;
        }

        /** Returns the log offset of the first part of the same record. */
        public static long firstOffset(ByteBuffer part, long logOffset) {
            return logOffset - part.getInt(part.position() + 1);
        }

        /** Returns the log offset of the part that holds a byte of a blob. */
        public static long offsetOf(PayloadRef blob, int position) {
            return blob.logOffset() + (blob.at() + position) / BYTES;
        }

        /**
         * Returns the bytes of a blob from a position on, as far as the part of that position has
         * them.
         */
        public static ByteBuffer bytesOf(PayloadRef blob, int position, ByteBuffer part) {
            int from = (blob.at() + position) % BYTES;
            return part.slice(
                    part.position() + HEAD_BYTES + from,
                    Math.min(BYTES - from, blob.size() - position));
        }

        static int count(int payloadBytes) {
            return Math.ceilDiv(payloadBytes, BYTES);
        }

        static void cut(List<ByteBuffer> payloads, Consumer<ByteBuffer> append) {
            int index = 0;
            ByteBuffer part = ByteBuffer.allocate(HEAD_BYTES + BYTES).put(MARK).putInt(index);
            for (ByteBuffer payload : payloads) {
                for (int at = payload.position(); at < payload.limit(); ) {
                    if (!part.hasRemaining()) {
                        append.accept(part.flip());
                        part.clear().put(MARK).putInt(++index);
                    }
                    int length = Math.min(part.remaining(), payload.limit() - at);
                    part.put(payload.slice(at, length));
                    at += length;
                }
            }
            append.accept(part.flip());
        }
    }
}
