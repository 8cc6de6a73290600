package io.hadron.client.internal.consume;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks when a consumer last took or settled a message of one channel. If the group has an ack
 * timeout, it takes back buffered messages of a consumer that is idle for that long. Any thread.
 */
final class Activity {
    /** Shorter than any sensible ack timeout, but much longer than a round trip. */
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final LongSupplier nanos;
    private volatile long lastNanos;

    /** Messages of deliveries up to this number may have gone back to the group. */
    private volatile long doubtfulTo;

    Activity(LongSupplier nanos) {
        this.nanos = nanos;
        lastNanos = nanos.getAsLong();
    }

    /** Notes that the consumer has taken or settled a message. */
    void seen() {
        long now = nanos.getAsLong();
        if (now - lastNanos > STEP_NANOS) { // saves writes when many threads call this
            lastNanos = now;
        }
    }

    /** Notes that a message of this delivery had gone back to the group. */
    void lost(long delivery) {
        doubtfulTo = Math.max(doubtfulTo, delivery);
    }

    /**
     * Returns whether messages of a delivery may have gone back to the group. False for messages
     * that have just arrived.
     */
    boolean mayHaveLost(long delivery, long arrivedNanos) {
        long now = nanos.getAsLong();
        return delivery <= doubtfulTo
                || (now - lastNanos > QUIET_NANOS && now - arrivedNanos > QUIET_NANOS);
    }
}
