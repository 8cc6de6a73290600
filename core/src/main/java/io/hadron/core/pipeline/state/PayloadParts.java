package io.hadron.core.pipeline.state;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * The log records that hold the payloads of a record with a large one. They directly precede that
 * record, which then has only entries. So no replica needs memory for a whole payload, and a range
 * can be read alone.
 *
 * <p>A part is the byte {@code q}, its index as four bytes, and the next 255 KiB of the payloads.
 * Parts whose record was never logged mean nothing.
 */
public final class PayloadParts {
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
     * Returns the bytes of a blob from a position on, as far as the part of that position has them.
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
