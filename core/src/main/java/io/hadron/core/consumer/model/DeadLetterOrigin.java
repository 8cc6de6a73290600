package io.hadron.core.consumer.model;

/**
 * The original message of a dead letter, and the reason why it was given up.
 *
 * @param offset the offset of the original message in this partition
 * @param attempts the number of delivery attempts
 * @param reason the text given with a reject or the last nack, or an empty string
 */
public record DeadLetterOrigin(long offset, int attempts, Cause cause, String reason) {

    /** The reason why a message was given up. The codes are stored and must not change. */
    public enum Cause {
        /** The message has no delivery attempts left. */
        EXHAUSTED(1),
        /** A member rejected the message. */
        REJECTED(2);

        private final int code;

        Cause(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }
}
