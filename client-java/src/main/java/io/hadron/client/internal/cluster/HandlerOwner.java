package io.hadron.client.internal.cluster;

/** A part of the client that runs the application's handlers, and waits for them when it closes. */
public interface HandlerOwner {
    /** Returns whether the caller is one of these handlers, which must not wait for itself. */
    boolean isInHandler();
}
