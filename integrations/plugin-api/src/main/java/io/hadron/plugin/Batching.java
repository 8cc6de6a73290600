package io.hadron.plugin;

import java.time.Duration;

/**
 * The size of a sink's batches.
 *
 * @param records the most messages in a batch
 * @param bytes the most bytes in a batch. A larger message comes alone
 * @param linger the longest time that a message waits for its batch to fill
 */
public record Batching(int records, long bytes, Duration linger) {
    /** The messages that have arrived, up to 500 or 1 MiB. */
    public static final Batching DEFAULT = new Batching(500, 1 << 20, Duration.ZERO);

    /** One message for each call. */
    public static final Batching SINGLE = new Batching(1, 1 << 20, Duration.ZERO);

    /** Checks the ranges. */
    public Batching {
        if (records < 1 || bytes < 1 || linger.isNegative()) {
            throw new IllegalArgumentException(
                    "records and bytes must be positive, and linger must not be negative");
        }
    }
}
