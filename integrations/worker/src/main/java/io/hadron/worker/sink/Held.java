package io.hadron.worker.sink;

import io.hadron.client.Delivery;
import io.hadron.client.Message;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A message in the window.
 *
 * @param message the message as the sink sees it
 * @param lane the partition of the input, or {@link #RETRIED}. Each lane has its own credit
 */
record Held(Delivery delivery, Message message, int lane, long bytes, long sinceNanos) {
    static final int RETRIED = -1;

    static Held of(Delivery delivery, Message message, int lane) {
        long bytes = size(message.keyBuffer()) + size(message.valueBuffer());
        for (RecordHeader header : message.headers()) {
            byte[] value = header.value();
            bytes += header.key().length() + (value == null ? 0L : value.length);
        }
        return new Held(delivery, message, lane, bytes, System.nanoTime());
    }

    private static long size(@Nullable ByteBuffer buffer) {
        return buffer == null ? 0 : buffer.remaining();
    }
}
