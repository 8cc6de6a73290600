package io.hadron.objectstore;

import java.io.InterruptedIOException;
import java.time.Duration;

/**
 * The waits of the S3 store.
 *
 * @param pause before the first repeat of a request; it doubles, up to a limit
 * @param silence after which a request without progress is given up
 * @param lease after which a lock that was not renewed may be taken
 * @param mostAttempts of one request, for callers that repeat it themselves
 */
record S3Timeouts(Duration pause, Duration silence, Duration lease, int mostAttempts) {
    static final S3Timeouts USUAL =
            new S3Timeouts(Duration.ofMillis(250), Duration.ofSeconds(30), Duration.ofSeconds(15));

    S3Timeouts(Duration pause, Duration silence, Duration lease) {
        this(pause, silence, lease, Integer.MAX_VALUE);
    }

    static void sleep(Duration time) throws InterruptedIOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while waiting for S3");
    }
}
