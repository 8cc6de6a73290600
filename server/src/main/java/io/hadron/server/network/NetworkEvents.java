package io.hadron.server.network;

import io.hadron.proto.frame.Method;
import org.jspecify.annotations.Nullable;

/** Receives the events of the network, for metrics. Called on the data path: must be cheap. */
public interface NetworkEvents {
    /** A connection was accepted. */
    default void connected() {}

    /** A connection was refused, as the limit is reached. */
    default void refused() {}

    /** A connection is gone. */
    default void disconnected() {}

    /** Bytes were received from a socket. */
    default void received(int bytes) {}

    /** Bytes were written to a socket. */
    default void sent(long bytes) {}

    /** A thread has written to a socket in place of its event loop. */
    default void sentDirectly() {}

    /** A request has arrived completely. */
    default void request(Method method, int bytes) {}

    /** A request was answered successfully, the given time after its arrival. */
    default void answered(Method method, long nanos) {}

    /** An error was sent for a request, a channel or a connection. */
    default void failed(@Nullable Method method, int code) {}

    /** A connection stopped reading because memory for requests is used up. */
    default void paused() {}

    /** Ignores all events. */
    NetworkEvents NONE = new NetworkEvents() {};
}
