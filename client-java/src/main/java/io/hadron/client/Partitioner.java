package io.hadron.client;

import io.hadron.proto.batch.KeyHash;

/**
 * Chooses the partition of events that do not name one. Called by several threads at once; must
 * return quickly and not block.
 */
@FunctionalInterface
public interface Partitioner {
    /** Lets the publisher choose: it fills a batch for one partition, then for the next. */
    int ANY = -1;

    /**
     * Chooses by the murmur2 hash of the key, like Apache Kafka. An event without a key goes by the
     * id that the program has given it, so that a pipeline sees its repeats in one partition. Other
     * events go to any partition.
     */
    Partitioner KEY_HASH =
            (event, partitions) -> {
                byte[] key = event.key() != null ? event.key() : event.givenId();
                return key == null ? ANY : KeyHash.partition(key, partitions);
            };

    /** Ignores the key, which gives the largest batches but no order per key. */
    Partitioner STICKY = (event, partitions) -> ANY;

    /**
     * Returns the event's partition.
     *
     * @param partitions number of partitions of the stream
     * @return 0 to {@code partitions - 1}, or {@link #ANY}
     */
    int partition(Event event, int partitions);
}
