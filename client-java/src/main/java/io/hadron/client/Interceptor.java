package io.hadron.client;

import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in all publishing and consuming of a client: for headers, metrics and traces. Must be
 * thread-safe and quick.
 *
 * @see ClientBuilder#intercept
 */
public interface Interceptor {
    /**
     * An event on its way.
     *
     * @param observer told the result once, mostly on a thread of the client; in a transaction, at
     *     its end
     */
    record Publication(Event event, @Nullable ReceiptCallback observer) {}

    /** Returns an interceptor that changes each event, for instance to add a header. */
    static Interceptor onPublish(UnaryOperator<Event> change) {
        return new Interceptor() {
            @Override
            public Publication publishing(String stream, Event event) {
                return new Publication(change.apply(event), null);
            }
        };
    }

    /** Called on the publishing thread. An exception refuses the event and reaches the caller. */
    default Publication publishing(String stream, Event event) {
        return new Publication(event, null);
    }

    /**
     * Called once for each subscription with a handler. Returns the handler to use in its place.
     */
    default Handler handling(String stream, String group, Handler handler) {
        return handler;
    }

    /**
     * Called once for each worker of a stage. Returns the handler to use in its place. The outputs
     * of a stage do not pass {@link #publishing}.
     *
     * @param pipeline as {@code namespace/name}
     */
    default StageHandler working(String pipeline, String stage, StageHandler handler) {
        return handler;
    }

    /**
     * Called on a thread of the client when messages of a group arrive, also for consumers that
     * poll.
     */
    default void received(String stream, int messages) {}

    /**
     * Called on a thread of the client, several times a second, while a node slows a connection
     * down.
     *
     * @param quota "publish" or "consume"
     * @param time how long the connection was slowed down since the last call
     */
    default void throttled(String quota, Duration time) {}
}
