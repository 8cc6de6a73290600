package io.hadron.operations.connector;

/**
 * The parked work that an order has moved.
 *
 * @param retried the tasks or records that run again; only after retry, skip and discard
 * @param discarded the tasks or records that this order has dropped
 */
public record Unparked(long retried, long discarded) {}
