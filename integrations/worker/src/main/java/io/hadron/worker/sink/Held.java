package io.hadron.worker.sink;

import io.hadron.client.Message;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A message in the window.
 *
 * @param message the message as the sink sees it
 * @param lane the partition of the input, or {@link #RETRIED}. Each lane has its own credit
 * @param key equal for the messages that this worker must keep in order; null = none
 */
record Held(
        Receipt receipt,
        Message message,
        int lane,
        long bytes,
        long sinceNanos,
        KeyOrder.@Nullable Key key) {
    static final int RETRIED = -1;

    private static final int MESSAGE_OVERHEAD = 512;
    private static final int HEADER_OVERHEAD = 96;

    Held(Receipt receipt, Message message, int lane, long bytes, long sinceNanos) {
        this(receipt, message, lane, bytes, sinceNanos, null);
    }

    Held with(KeyOrder.@Nullable Key other) {
        return new Held(receipt, message, lane, bytes, sinceNanos, other);
    }

    /** The offset in the stream that has delivered the message. */
    long position() {
        return message instanceof Retried retried ? retried.copy().offset() : message.offset();
    }

    static Held of(Receipt receipt, Message message, int lane) {
        return new Held(receipt, message, lane, size(message), System.nanoTime());
    }

    /** The bytes of a held message, with the objects around it. */
    static long memory(Message message) {
        return size(message) + MESSAGE_OVERHEAD + (long) HEADER_OVERHEAD * message.headers().size();
    }

    static long size(Message message) {
        long bytes = size(message.keyBuffer()) + size(message.valueBuffer());
        for (RecordHeader header : message.headers()) {
            byte[] value = header.value();
            bytes += header.key().length() + (value == null ? 0L : value.length);
        }
        return bytes;
    }

    private static long size(@Nullable ByteBuffer buffer) {
        return buffer == null ? 0 : buffer.remaining();
    }
}
