package io.hadron.plugin;

import io.hadron.client.Message;
import java.util.List;

/**
 * Writes messages to another system, at least once. Give it the {@link Context#idempotencyKey} of
 * each. Up to {@code parallel} threads call it at a time.
 */
public interface Sink extends AutoCloseable {
    /**
     * Returns when the other system has stored the batch. After an exception the batch comes again.
     * After a {@link Fatal} its halves come, until one message fails alone and is parked. Throw
     * {@link Unusable} if no message is at fault.
     */
    void write(List<Message> batch, Emitter out) throws Exception;

    /** The batches that this sink wants. */
    default Batching batching() {
        return Batching.DEFAULT;
    }

    /** Called after all other calls have returned. */
    @Override
    default void close() {}

    /**
     * True if the sink stores the messages of a key in the order of the batch, and none after one
     * that fails. With {@code ordering: key}, the default, a batch then holds any number of
     * messages of a key; otherwise only one.
     */
    default boolean keepsOrder() {
        return false;
    }

    /**
     * True if users of the other system expect the messages of a key in order. Below feature level
     * 20, where a sink has no order by default, the worker then refuses a document without {@code
     * ordering}.
     */
    default boolean needsOrdering() {
        return false;
    }
}
