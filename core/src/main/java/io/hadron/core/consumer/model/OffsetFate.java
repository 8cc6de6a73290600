package io.hadron.core.consumer.model;

/** The state of an offset in a group. It explains why a consumer did not get a message. */
public sealed interface OffsetFate {

    /** Retention has deleted the message, and the group keeps no information about it. */
    record BelowFirstOffset(long firstOffset) implements OffsetFate {}

    /** The message was not delivered yet in the group's current epoch. */
    record AheadOfHead(long head, boolean paused) implements OffsetFate {}

    /** A member holds the message, since the given wall-clock time. */
    record InFlight(long member, long deliveryNumber, int attempt, long sinceMs)
            implements OffsetFate {}

    /**
     * The message waits for redelivery, which happens at the given wall-clock time at the earliest;
     * 0 = as soon as a member has credit.
     */
    record Waiting(int attempts, long notBeforeMs, boolean paused) implements OffsetFate {}

    /** The message was given up and is being copied to the dead-letter stream. */
    record DeadLettering(DeadLetterId id, int attempts, DeadLetterOrigin.Cause cause)
            implements OffsetFate {}

    /**
     * The message was acked, rejected or dead-lettered, or the offset has no record for consumers.
     */
    record Finished() implements OffsetFate {}

    /** The group has passed the record, whose transaction is open. */
    record Undecided() implements OffsetFate {}

    /** The ack of the message is part of a transaction that has not ended. */
    record LockedBy(long transaction) implements OffsetFate {}

    /** The message waits for an earlier one of its key, which has the offset {@code first}. */
    record BehindKey(long first, long sinceMs) implements OffsetFate {}

    /** The publisher has delayed the message until this wall-clock time. */
    record Delayed(long dueMs) implements OffsetFate {}
}
