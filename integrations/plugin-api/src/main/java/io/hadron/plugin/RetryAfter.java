package io.hadron.plugin;

import java.time.Duration;

/** A temporary failure for which the other system has named a time to wait. */
public class RetryAfter extends RuntimeException {
    private final Duration delay;

    /** The worker tries again after the delay, at the earliest. */
    public RetryAfter(String message, Duration delay) {
        super(message);
        this.delay = delay;
    }

    /** The least time until the next attempt. */
    public Duration delay() {
        return delay;
    }
}
