package io.hadron.client.internal.transaction;

import io.hadron.client.HadronException;
import org.jspecify.annotations.Nullable;

/** A delivered message as a transaction sees it. Thread-safe. */
public interface HeldMessage {
    /** One push of a group; equal for all its messages. */
    record HandOut(
            String node,
            long partitionGroup,
            long consumerGroup,
            long term,
            long epoch,
            long number) {}

    HandOut origin();

    long offset();

    /** The transactions of the client that received the message. */
    Transactions transactions();

    /** Reserves the message for a transaction. Returns false if it is settled or reserved. */
    boolean enlist();

    /** Whether a transaction has reserved the message before. */
    boolean wasEnlisted();

    /**
     * Undoes {@link #enlist}, so that the message can be settled or reserved again. After a
     * failure, an ack counts as a nack.
     */
    void release(@Nullable HadronException failure);

    /** Notes that a transaction failed before it had the message. An ack counts as a nack. */
    void missed(HadronException cause);

    /** Notes whether the transaction had other messages, one of which may have caused its end. */
    void shared(boolean withOthers);

    /** Nacks a released message, unless a running handler settles it. */
    void retry();

    /** Releases the message and nacks it at once, so that no handler can ack it. */
    void giveUp(@Nullable HadronException failure);
}
