package io.hadron.core.pipeline.decide;

/**
 * The time of the next attempt after a failure. A stage without attempts left is given up in any
 * case.
 */
public sealed interface RetryChoice {
    /** The stage's back-off decides the delay. */
    record AfterBackOff() implements RetryChoice {}

    /** The delay is given. It is cut to the longest back-off. */
    record After(long delayMs) implements RetryChoice {
        public After {
            if (delayMs < 0) {
                throw new IllegalArgumentException("a negative delay: " + delayMs);
            }
        }
    }

    /** The attempt has had no effect, and does not count. */
    record Later(long delayMs) implements RetryChoice {}

    /**
     * The handler has returned a result that cannot be stored, so it must never be compensated.
     *
     * @param passing the cause may pass, so the attempts go on; otherwise the stage is parked now
     */
    record Unusable(boolean passing) implements RetryChoice {}

    /** The stage is given up. */
    record Never() implements RetryChoice {}
}
