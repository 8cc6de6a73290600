package io.hadron.core.consumer.model;

import io.hadron.core.model.ObjectId;

/**
 * Stops the head of a group before records of open transactions, and keeps a group within its
 * limit.
 */
@FunctionalInterface
public interface HeadLimit {
    HeadLimit NONE = (group, head) -> Long.MAX_VALUE;

    /** Returns the first offset from the head on that the group must not pass now. */
    long of(ObjectId group, long head);

    /**
     * Returns the offset below which a group's records cannot be read now. A group without an order
     * hands out other messages meanwhile.
     */
    default long readableFrom(ObjectId group) {
        return 0;
    }

    /** Tells whether each message of the group needs a permit. */
    default boolean isLimited(ObjectId group) {
        return false;
    }

    /**
     * Takes the permits for a plan of a limited group, and returns how many of its messages have
     * one.
     */
    default int reserve(ObjectId group, int messages) {
        return messages;
    }
}
