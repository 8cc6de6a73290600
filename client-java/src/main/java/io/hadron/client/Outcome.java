package io.hadron.client;

import java.time.Duration;

/** A handler's decision about a delivery. */
public sealed interface Outcome {
    /** The message is processed: the group never delivers it again. */
    record Ack() implements Outcome {
        private static final Ack INSTANCE = new Ack();
    }

    /**
     * The group delivers the message again later.
     *
     * @param delay 0 to 49 days; zero = the group's back-off
     */
    record RetryLater(Duration delay) implements Outcome {
        public RetryLater {
            RetryMark.check(delay);
        }

        /** Returns the delay before the next delivery. */
        @Override
        public Duration delay() {
            return RetryMark.LATER.strip(delay);
        }

        /** Returns whether this is the outcome of {@link Outcome#later}, which uses no attempt. */
        public boolean isLater() {
            return RetryMark.LATER.isOn(delay);
        }

        @Override
        public String toString() {
            return (isLater() ? "Later" : "RetryLater") + "[delay=" + delay() + "]";
        }
    }

    /**
     * The message becomes a dead letter, unless the group has {@code deadLetter: none}.
     *
     * @param reason stored with the dead letter; cut after 1,000 characters
     */
    record Reject(String reason) implements Outcome {}

    /** The message is processed: the group never delivers it again. */
    static Outcome ack() {
        return Ack.INSTANCE;
    }

    /**
     * The attempt has failed, and the group delivers the message again after this delay.
     *
     * @param delay 0 to 49 days
     */
    static Outcome retryLater(Duration delay) {
        return new RetryLater(delay);
    }

    /**
     * Not now: this delivery has had no effect, as when a service answers with status 429. The
     * group delivers the message again after the delay, and counts no attempt. Once the message has
     * been postponed for the group's {@code laterWithin}, this counts as a failed attempt.
     *
     * @param delay up to 49 days; the group takes at least 100 ms, and adds up to a tenth
     */
    static Outcome later(Duration delay) {
        return new RetryLater(RetryMark.LATER.put(delay));
    }

    /** The group delivers the message again after its configured back-off. */
    static Outcome retryLater() {
        return new RetryLater(Duration.ZERO);
    }

    /**
     * The message becomes a dead letter, unless the group has {@code deadLetter: none}.
     *
     * @param reason stored with the dead letter; cut after 1,000 characters
     */
    static Outcome reject(String reason) {
        return new Reject(reason);
    }
}
