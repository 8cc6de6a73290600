package io.hadron.client.internal.transaction;

import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/** Reuses the buffers of full batches, since the JVM must zero each new buffer. Thread-safe. */
final class SpareBuffers {
    /** The clients inside a node keep one set between them. */
    static final SpareBuffers SHARED = new SpareBuffers();

    private static final int KEPT = 8;

    /** A batch beyond this size gets a spare buffer, which saves copies while it grows. */
    private static final int SMALL_BYTES = 32 << 10;

    private final Queue<ByteBuffer> spare = new ArrayBlockingQueue<>(KEPT);

    /** Returns an empty buffer of at least this size. */
    ByteBuffer take(int bytes) {
        ByteBuffer used =
                bytes > SMALL_BYTES && bytes <= DraftBatch.FULL_BYTES ? spare.poll() : null;
        return used == null ? ByteBuffer.allocate(bytes) : used.clear();
    }

    /** Takes a buffer back. The caller must not use it again. */
    void give(ByteBuffer buffer) {
        if (buffer.capacity() == DraftBatch.FULL_BYTES) {
            boolean unused = spare.offer(buffer);
        }
    }
}
