package io.hadron.server.quota;

import java.util.function.LongSupplier;

/**
 * A token bucket that saves up to one second, and may go into debt. It counts the bytes that were
 * ever charged and ever earned, so a charge is paid when the earnings reach its mark. Thread-safe.
 */
final class Bucket {
    /** Far above any network, and far below an overflow. */
    private static final long MAX_RATE = 1L << 50;

    private final LongSupplier nanos;
    private long rate;
    private long charged;
    private long earned;
    private double fraction;
    private long earnedNanos;

    Bucket(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Sets the bytes per second. Zero means no limit, and forgives the debt. */
    synchronized void rate(long bytes) {
        long next = Math.min(bytes, MAX_RATE);
        earn();
        if (rate == 0) {
            earned = charged + next;
        }
        rate = next;
    }

    synchronized long rate() {
        return rate;
    }

    /** Returns the mark of this charge. */
    synchronized long charge(long bytes) {
        earn();
        charged += bytes;
        return charged;
    }

    synchronized boolean isPaid(long mark) {
        earn();
        return earned >= mark;
    }

    /** Negative for a debt. */
    synchronized long balance() {
        earn();
        return earned - charged;
    }

    synchronized boolean owesMoreThan(int seconds) {
        return -balance() > (double) seconds * rate;
    }

    /** Returns the time until the debt is paid. */
    synchronized long debtMs() {
        long debt = -balance();
        return debt <= 0 ? 0 : (long) Math.ceil(debt * 1000.0 / rate);
    }

    synchronized boolean isFull() {
        return balance() >= rate;
    }

    private void earn() {
        long now = nanos.getAsLong();
        double more = fraction + (double) (now - earnedNanos) * rate / 1e9;
        earnedNanos = now;
        if (rate == 0 || more >= (double) (charged + rate - earned)) {
            earned = charged + rate;
            fraction = 0;
        } else {
            earned += (long) more;
            fraction = more % 1;
        }
    }
}
