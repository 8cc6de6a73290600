package io.hadron.operations.group;

/**
 * A delayed message that a group has finished without delivering it.
 *
 * @param group the group with its namespace
 * @param partition the partition of the message
 * @param offset the offset of the message
 * @param cancelled always true
 */
public record CancelledMessage(String group, int partition, long offset, boolean cancelled) {}
