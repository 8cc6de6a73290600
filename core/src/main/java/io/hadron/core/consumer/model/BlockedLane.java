package io.hadron.core.consumer.model;

/**
 * A key whose messages wait for an earlier one.
 *
 * @param first the offset of that earlier message
 * @param behind the number of messages that wait
 * @param sinceMs the time since which the oldest of them waits
 */
public record BlockedLane(long first, long behind, long sinceMs) {}
