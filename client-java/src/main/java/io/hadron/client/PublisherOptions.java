package io.hadron.client;

import io.hadron.proto.batch.Compression;
import java.time.Duration;
import java.util.Objects;

/**
 * Settings of a publisher: batching, buffering and retries.
 *
 * @param batchDelay longest time that a record waits for others to fill its batch. Records wait
 *     while an earlier batch of their partition is unacknowledged, and up to a few milliseconds in
 *     a steady flow. An idle publisher sends at once. While the nodes fall behind on many
 *     partitions, a record may wait longer, for an earlier batch of its own partition.
 * @param batchBytes size at which a batch is sent, in bytes; 1 KiB to 64 MiB. A larger record is
 *     sent in a batch of its own.
 * @param bufferBytes memory for unacknowledged records, in bytes; at least twice {@code batchBytes}
 * @param whenFull whether publishing waits or fails when the buffer is full
 * @param compression of each batch
 * @param acks when a record counts as acknowledged
 * @param deliveryTimeout time limit for publishing a record, retries included; it starts anew while
 *     a quota delays the publisher
 * @param partitioner chooses the partition of events that do not name one
 */
public record PublisherOptions(
        Duration batchDelay,
        int batchBytes,
        int bufferBytes,
        WhenFull whenFull,
        Compression compression,
        Acks acks,
        Duration deliveryTimeout,
        Partitioner partitioner) {
    private static final PublisherOptions DEFAULTS =
            new PublisherOptions(
                    Duration.ofMillis(5),
                    512 << 10,
                    64 << 20,
                    WhenFull.WAIT,
                    Compression.NONE,
                    Acks.MAJORITY,
                    Duration.ofMinutes(2),
                    Partitioner.KEY_HASH);

    public PublisherOptions {
        Checks.notNegative("batchDelay", batchDelay);
        Checks.that(
                batchBytes >= 1 << 10 && batchBytes <= 64 << 20,
                "batchBytes must be 1 KiB to 64 MiB, is " + batchBytes);
        Checks.that(
                bufferBytes >= 2L * batchBytes,
                "bufferBytes must be at least twice batchBytes, is " + bufferBytes);
        Objects.requireNonNull(compression, "compression");
        Checks.positive("deliveryTimeout", deliveryTimeout);
    }

    /**
     * Returns the defaults: a batch delay of 5 ms, batches of 512 KiB, a buffer of 64 MiB that
     * makes callers wait when it is full, no compression, acks of a majority, a delivery timeout of
     * 2 minutes, and partitions chosen by key.
     */
    public static PublisherOptions defaults() {
        return DEFAULTS;
    }

    /** Returns a copy with another batch delay. */
    public PublisherOptions withBatchDelay(Duration value) {
        return withBatching(value, batchBytes, bufferBytes, whenFull);
    }

    /** Returns a copy with another batch size, in bytes. */
    public PublisherOptions withBatchBytes(int value) {
        return withBatching(batchDelay, value, bufferBytes, whenFull);
    }

    /** Returns a copy with another buffer size, in bytes. */
    public PublisherOptions withBufferBytes(int value) {
        return withBatching(batchDelay, batchBytes, value, whenFull);
    }

    /** Returns a copy that waits or fails when the buffer is full. */
    public PublisherOptions withWhenFull(WhenFull value) {
        return withBatching(batchDelay, batchBytes, bufferBytes, value);
    }

    /** Returns a copy with another compression. */
    public PublisherOptions withCompression(Compression value) {
        return withSending(value, acks, deliveryTimeout, partitioner);
    }

    /** Returns a copy with another acknowledgement mode. */
    public PublisherOptions withAcks(Acks value) {
        return withSending(compression, value, deliveryTimeout, partitioner);
    }

    /** Returns a copy with another delivery timeout. */
    public PublisherOptions withDeliveryTimeout(Duration value) {
        return withSending(compression, acks, value, partitioner);
    }

    /** Returns a copy with another partitioner. */
    public PublisherOptions withPartitioner(Partitioner value) {
        return withSending(compression, acks, deliveryTimeout, value);
    }

    private PublisherOptions withBatching(
            Duration batchDelay, int batchBytes, int bufferBytes, WhenFull whenFull) {
        return new PublisherOptions(
                batchDelay,
                batchBytes,
                bufferBytes,
                whenFull,
                compression,
                acks,
                deliveryTimeout,
                partitioner);
    }

    private PublisherOptions withSending(
            Compression compression, Acks acks, Duration deliveryTimeout, Partitioner partitioner) {
        return new PublisherOptions(
                batchDelay,
                batchBytes,
                bufferBytes,
                whenFull,
                compression,
                acks,
                deliveryTimeout,
                partitioner);
    }
}
