package io.hadron.core.consumer.model;

import io.hadron.core.machine.ByteReader;

/**
 * One item of a {@link ConsumerInput.Settle} call: an action on some messages of one delivery.
 *
 * @param token the delivery that contained the messages
 * @param ranges the offsets of the messages; offsets that are not in the delivery are stale and
 *     ignored
 * @param delayMs for a nack, the delay before the redelivery, or {@link #BACKOFF} for the group's
 *     backoff; for an extend, the time to settle from now on, or {@link #BACKOFF} for the group's
 *     ack timeout; otherwise 0
 * @param reason for a reject or nack, the reason that the dead letter will contain; otherwise empty
 */
public record SettleItem(
        DeliveryToken token, SettleAction kind, OffsetRanges ranges, long delayMs, String reason) {

    /** Selects the delay from the group's settings. */
    public static final long BACKOFF = -1;

    /** The longest delay: one year. Callers must refuse longer ones. */
    public static final long MAX_DELAY_MS = 365L * 24 * 3600 * 1000;

    /** Longest reason, in characters. */
    public static final int MAX_REASON_LENGTH = ByteReader.MAX_TEXT_LENGTH;

    public enum SettleAction {
        /** The messages are processed. */
        ACK,
        /** Redeliver the messages after a delay. */
        NACK,
        /**
         * Do not redeliver the messages. They are copied to the dead-letter stream, if the group
         * has one.
         */
        REJECT,
        /** The member needs more time to settle. This never shortens the remaining time. */
        EXTEND,
        /**
         * The client gives the messages to its application: the delivery counts as an attempt, and
         * the time to settle starts. Any other action on a message implies this one.
         */
        TAKE,
        /** As {@link #TAKE}, but the answer is sent only when the entry is durable. */
        TAKE_DURABLY,
        /** As {@link #NACK}, but the messages are not given up after their last attempt. */
        SPARE,
        /** A member returns messages that it has not taken. They lose no attempt. */
        RETURN,
        /** Redeliver the messages after a delay, without an attempt. */
        LATER,
        /** As {@link #NACK}, for messages whose worker is lost. */
        LOST;

        /** Whether the messages stay with the member after the action. */
        public boolean keeps() {
            return this == EXTEND || this == TAKE || this == TAKE_DURABLY;
        }
    }

    public SettleItem {
        if (delayMs < BACKOFF || delayMs > MAX_DELAY_MS) {
            throw new IllegalArgumentException(
                    "delayMs must be -1 to " + MAX_DELAY_MS + ": " + delayMs);
        }
        if (reason.length() > MAX_REASON_LENGTH) {
            throw new IllegalArgumentException(
                    "reason is longer than " + MAX_REASON_LENGTH + " characters");
        }
    }

    public static SettleItem ack(DeliveryToken token, OffsetRanges ranges) {
        return new SettleItem(token, SettleAction.ACK, ranges, 0, "");
    }

    /** Creates a report that the client gives the messages to its application. */
    public static SettleItem take(DeliveryToken token, OffsetRanges ranges, boolean durably) {
        return new SettleItem(
                token, durably ? SettleAction.TAKE_DURABLY : SettleAction.TAKE, ranges, 0, "");
    }

    /** Creates a nack with a delay in milliseconds, or {@link #BACKOFF}. */
    public static SettleItem nack(DeliveryToken token, OffsetRanges ranges, long delayMs) {
        return new SettleItem(token, SettleAction.NACK, ranges, delayMs, "");
    }

    public static SettleItem reject(DeliveryToken token, OffsetRanges ranges, String reason) {
        return new SettleItem(token, SettleAction.REJECT, ranges, 0, reason);
    }

    public static SettleItem extend(DeliveryToken token, OffsetRanges ranges, long delayMs) {
        return new SettleItem(token, SettleAction.EXTEND, ranges, delayMs, "");
    }
}
