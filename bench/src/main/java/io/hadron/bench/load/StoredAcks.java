package io.hadron.bench.load;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Checks that the broker has an ack for each record of a group. */
public final class StoredAcks {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int POLLS = 25;

    private StoredAcks() {}

    /**
     * Returns a failure if acks are missing. Asks several times, since the broker's count may lag.
     */
    public static Optional<RuntimeException> check(LoadDriver driver, String group) {
        long left = driver.unconfirmed(group);
        for (int i = 0; left > 0 && i < POLLS; i++) {
            LockSupport.parkNanos(POLL.toNanos());
            left = driver.unconfirmed(group);
        }
        return left > 0
                ? Optional.of(new IllegalStateException(left + " records are not acknowledged"))
                : Optional.empty();
    }
}
