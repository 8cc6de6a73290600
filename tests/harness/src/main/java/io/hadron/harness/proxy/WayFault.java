package io.hadron.harness.proxy;

import java.time.Duration;

/**
 * A fault in one direction of a link.
 *
 * @param blocked whether nothing passes, without any error. Data sent in the meantime arrives after
 *     the fault ends, as TCP retransmits it; so does the end of the connection.
 * @param delay added to all data
 * @param jitter largest additional random delay; the order stays the same
 * @param lossPercent probability that data is lost. TCP retransmits it, so it arrives late.
 * @param bytesPerSecond largest throughput; 0 = unlimited
 */
public record WayFault(
        boolean blocked, Duration delay, Duration jitter, int lossPercent, long bytesPerSecond) {
    /** No fault. */
    public static final WayFault NONE = new WayFault(false, Duration.ZERO, Duration.ZERO, 0, 0);

    /** Nothing passes. */
    public static final WayFault BLOCKED = new WayFault(true, Duration.ZERO, Duration.ZERO, 0, 0);

    public WayFault {
        if (lossPercent < 0 || lossPercent > 90 || bytesPerSecond < 0 || delay.isNegative()) {
            throw new IllegalArgumentException(
                    "loss must be 0 to 90 percent, rate and delay must not be negative");
        }
    }

    /** Creates a fault that delays all data. */
    public static WayFault delayed(Duration delay, Duration jitter) {
        return new WayFault(false, delay, jitter, 0, 0);
    }

    /** Creates a fault that loses some of the data. */
    public static WayFault lossy(int percent) {
        return new WayFault(false, Duration.ZERO, Duration.ZERO, percent, 0);
    }

    /** Creates a fault that limits the throughput. */
    public static WayFault slow(long bytesPerSecond) {
        return new WayFault(false, Duration.ZERO, Duration.ZERO, 0, bytesPerSecond);
    }
}
