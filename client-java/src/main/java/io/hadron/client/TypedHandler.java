package io.hadron.client;

/** A {@link Handler} that also gets the decoded value. */
@FunctionalInterface
public interface TypedHandler<T> {
    /** Handles one message. After an exception the message comes again. */
    Outcome handle(T value, Delivery delivery) throws Exception;
}
