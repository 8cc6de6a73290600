package io.hadron.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A message delivered to a member of a consumer group. Thread-safe.
 *
 * <p>The application settles each delivery once, with {@link #ack()}, {@link #nack()} or {@link
 * #reject}. Only the first settlement counts; later ones do nothing.
 *
 * <p>{@code ack}, {@code nack} and {@code reject} return at once, and the client sends settlements
 * in batches. If a settlement reaches the group too late, the message is delivered again and the
 * subscription's {@link ErrorListener} is told. {@link #ackAsync()} and {@link #ackAndWait()}
 * report when the ack is durable.
 */
public interface Delivery extends Message {
    /**
     * Returns how often the group has given this message to an application, this time included: 1 =
     * first delivery. Messages that only waited in a client's buffer do not count.
     */
    int attempt();

    /**
     * Identifies this delivery of the message, for logs: the leader's term, the group's epoch
     * (raised by each seek) and a number, as in {@code 7/1/42}. Comparing these numbers from left
     * to right orders the deliveries of one message.
     */
    String handOut();

    /** Marks the message as processed: the group never delivers it again. */
    void ack();

    /**
     * Acks as {@link #ack()} does.
     *
     * @return a future that completes when the ack is durable, or fails with {@link
     *     HadronException}
     */
    CompletableFuture<Void> ackAsync();

    /**
     * Acks as {@link #ack()} does, and waits until the ack is durable.
     *
     * @throws HadronException.StaleDelivery if the message had already gone back to the group
     * @throws IllegalStateException on a thread of the client, which must not wait
     */
    void ackAndWait();

    /** Returns the message to the group, which delivers it again after its configured back-off. */
    void nack();

    /**
     * Returns the message to the group, which delivers it again after a delay.
     *
     * @param delay 0 to 49 days, rounded up to milliseconds; zero = the group's back-off
     * @throws IllegalArgumentException if the delay is out of range
     */
    void nack(Duration delay);

    /**
     * Postpones the message without an attempt. See {@link Outcome#later}.
     *
     * @throws IllegalArgumentException if the delay is not 0 to 49 days
     */
    default void later(Duration delay) {
        nack(delay);
    }

    /**
     * Rejects the message: it becomes a dead letter, unless the group has {@code deadLetter: none}.
     *
     * @param reason stored with the dead letter; cut after 1,000 characters
     */
    void reject(String reason);

    /**
     * Asks for more time to process the message. Without it, the group takes the message back after
     * its ack timeout.
     *
     * @param more new time limit, counted from now; 0 to 49 days, zero = the group's ack timeout
     * @throws IllegalArgumentException if the duration is out of range
     */
    void extend(Duration more);

    /**
     * Begins a transaction in which this message is acknowledged; see {@link
     * Transaction#ack(Delivery)}.
     */
    default Transaction begin() {
        throw new UnsupportedOperationException("this delivery has no transactions");
    }
}
