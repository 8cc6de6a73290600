package io.hadron.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Publishes values of one type, with the promises of {@link Publisher}. Thread-safe. */
public final class TypedPublisher<T> implements AutoCloseable {
    private final Publisher publisher;
    private final Codec<T> codec;

    /** Wraps a publisher. {@link #close} closes it. */
    public TypedPublisher(Publisher publisher, Codec<T> codec) {
        this.publisher = publisher;
        this.codec = codec;
    }

    /** Publishes a value without a key, and waits for the acknowledgement. */
    public Receipt publish(T value) {
        return publish(null, value);
    }

    /**
     * Publishes a value, and waits for the acknowledgement. Values with the same key keep their
     * order.
     */
    public Receipt publish(@Nullable String key, T value) {
        return publisher.publish(event(key, value));
    }

    /** Publishes a value without waiting for the acknowledgement. */
    public CompletableFuture<Receipt> publishAsync(@Nullable String key, T value) {
        return publisher.publishAsync(event(key, value));
    }

    /** Returns the event of a value, to add headers to it or to publish it in a transaction. */
    public Event event(@Nullable String key, T value) {
        return Event.record(key == null ? null : key.getBytes(UTF_8), codec.encode(value));
    }

    /** Returns the wrapped publisher. */
    public Publisher untyped() {
        return publisher;
    }

    /** As {@link Publisher#flush}. */
    public void flush() {
        publisher.flush();
    }

    @Override
    public void close() {
        publisher.close();
    }
}
