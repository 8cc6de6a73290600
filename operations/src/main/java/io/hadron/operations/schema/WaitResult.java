package io.hadron.operations.schema;

/**
 * A state that an object or the cluster has reached.
 *
 * @param object such as {@code Stream/shop/orders}, or {@code cluster}
 * @param state the state that was waited for
 * @param seconds the length of the wait
 */
public record WaitResult(String object, WantedState state, double seconds) {}
