package io.hadron.client.internal.pull;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gets work only while a caller waits for it. It is meant for programs that pass work on to others,
 * such as the HTTP API. Thread-safe.
 *
 * <p>Several partitions may answer one pull. The surplus serves the next pulls, and goes back
 * without an attempt after one second. All futures of a puller, its offers and its claims complete
 * on a thread of the client, which must not block.
 *
 * @param <T> a message, a task or a request
 */
public interface Puller<T> extends AutoCloseable {
    /**
     * Waits for work. Cancelling the future ends the wait.
     *
     * @param max the largest number of offers, at least 1. Large ones come in smaller numbers
     * @param wait the longest wait; it is at least 200 ms, since the leaders must be asked
     * @return offers that the caller must close, or none. The future fails with OVERLOADED if work
     *     finds no memory, and with UNAVAILABLE if no partition is reached
     */
    CompletableFuture<List<Offer<T>>> pull(int max, Duration wait);

    /** Returns false after a close or a final failure, such as a deleted group or a lost right. */
    boolean isOpen();

    /** Returns why old messages are late, or null if no partition waits for the tier. */
    default @Nullable String waitsFor() {
        return null;
    }

    /**
     * Waits for the settlements that were sent, and leaves. Open claims count as failed attempts,
     * but a task stays taken until its time limit if its leader resumes tasks.
     */
    @Override
    void close();
}
