package io.hadron.client;

import java.time.Duration;

/** A running subscription that passes deliveries to a {@link Handler}. Thread-safe. */
public interface Subscription extends AutoCloseable {
    /**
     * Waits until the subscription ends.
     *
     * @throws HadronException if the subscription failed, for instance because the group or the
     *     stream was deleted
     * @throws IllegalStateException on a thread of the client, which must not wait
     */
    void await() throws InterruptedException;

    /**
     * Waits until the subscription ends, but not longer than the timeout.
     *
     * @return whether the subscription has ended
     * @throws HadronException if the subscription failed, for instance because the group or the
     *     stream was deleted
     * @throws IllegalStateException on a thread of the client, which must not wait
     */
    boolean await(Duration timeout) throws InterruptedException;

    /**
     * Stops the subscription: returns buffered messages to the group, waits up to 60 seconds for
     * running handlers, sends their settlements and leaves the group.
     *
     * <p>In a handler of this subscription or on a thread of the client, the call returns at once
     * and closing continues in the background.
     */
    @Override
    void close();
}
