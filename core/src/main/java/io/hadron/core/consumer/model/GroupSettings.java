package io.hadron.core.consumer.model;

import io.hadron.core.model.Backoff;
import io.hadron.core.model.OnFailure;
import io.hadron.core.model.TargetPartition;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a group, for one partition.
 *
 * <p>With a dead-letter stream, a message is copied there when it is rejected, or when it reaches
 * {@code maxDeliveries} attempts without an ack. It is finished once it is copied. Without a
 * dead-letter stream, {@code maxDeliveries} has no effect: a message is redelivered until it is
 * acked. A rejected message is then finished at once, and counted.
 *
 * @param maxInFlight maximum number of unsettled messages of this partition over all members; 1
 *     gives strict order
 * @param maxDeliveries maximum number of attempts per message, or 0 for no limit
 * @param backoff redelivery delay after a nack that does not give its own delay
 * @param deadLetter destination for exhausted and rejected messages, or null
 * @param ackTimeoutMs time after which a message is taken back and redelivered if it is neither
 *     settled nor extended; 0 = never. A change affects only later deliveries
 * @param maxOutstanding number of unfinished messages at which the group gets no new messages; no
 *     message is dropped
 * @param byKey the reaction to a failure if the group is ordered by key; null otherwise
 */
public record GroupSettings(
        int maxInFlight,
        int maxDeliveries,
        Backoff backoff,
        @Nullable TargetPartition deadLetter,
        long ackTimeoutMs,
        int maxOutstanding,
        @Nullable OnFailure byKey) {

    public static final int DEFAULT_MAX_OUTSTANDING = 1_000_000;

    /**
     * The highest value allowed for {@code maxInFlight}, {@code maxDeliveries} and {@code
     * maxOutstanding}.
     */
    public static final int COUNT_LIMIT = 10_000_000;

    /** Settings without ordering by key. */
    public GroupSettings(
            int maxInFlight,
            int maxDeliveries,
            Backoff backoff,
            @Nullable TargetPartition deadLetter,
            long ackTimeoutMs,
            int maxOutstanding) {
        this(maxInFlight, maxDeliveries, backoff, deadLetter, ackTimeoutMs, maxOutstanding, null);
    }

    public GroupSettings {
        requireCount("maxInFlight", maxInFlight, 1);
        requireCount("maxDeliveries", maxDeliveries, 0);
        requireCount("maxOutstanding", maxOutstanding, 1);
        if (ackTimeoutMs < 0 || ackTimeoutMs > SettleItem.MAX_DELAY_MS) {
            throw new IllegalArgumentException(
                    "ackTimeoutMs must be 0 to " + SettleItem.MAX_DELAY_MS + ": " + ackTimeoutMs);
        }
    }

    /**
     * Whether a message with this number of attempts goes to the dead-letter stream instead of
     * being redelivered.
     */
    public boolean exhausted(int attempts) {
        return deadLetter != null && maxDeliveries > 0 && attempts >= maxDeliveries;
    }

    /** Whether messages are delivered one at a time, in order. */
    public boolean strictOrder() {
        return maxInFlight == 1 && byKey == null;
    }

    /**
     * Returns whether a message goes to the dead-letter stream after a nack or an ack timeout with
     * this number of attempts.
     */
    public boolean givesUpAfterFailure(int attempts) {
        return exhausted(attempts)
                || (byKey == OnFailure.DEAD_LETTER && deadLetter != null && attempts > 0);
    }

    private static void requireCount(String name, int value, int least) {
        if (value < least || value > COUNT_LIMIT) {
            throw new IllegalArgumentException(
                    name + " must be " + least + " to " + COUNT_LIMIT + ": " + value);
        }
    }
}
