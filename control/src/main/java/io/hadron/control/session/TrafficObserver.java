package io.hadron.control.session;

import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.model.ObjectId;

/**
 * Observes the traffic, for metrics. Called on event loops and shards, so implementations must be
 * fast.
 */
public interface TrafficObserver {
    /** Ignores everything. */
    TrafficObserver NONE = new TrafficObserver() {};

    /**
     * A batch was acknowledged.
     *
     * @param nanos time since its arrival
     */
    default void produced(int records, int bytes, long nanos) {}

    /** A batch arrived again and was answered with the offsets of the first attempt. */
    default void duplicate() {}

    /**
     * A consumer group decided on a delivery. The delivery is sent at once, or when its log entry
     * is durable.
     */
    default void handedOut(ObjectId group, DeliveryToken token) {}

    /** Records were pushed or fetched. */
    default void delivered(ObjectId stream, long records, long bytes) {}

    /** Messages were delivered to a consumer again. */
    default void redelivered(long messages) {}

    /**
     * Settlements of messages became durable.
     *
     * @param nanos time since the request arrived
     */
    default void settled(long messages, long nanos) {}

    /** A message was copied to a dead-letter stream. */
    default void deadLettered(ObjectId stream) {}

    /** A leader has appended a batch of a producer, a transaction or a dead letter. */
    default void appended(ObjectId stream, int records, int bytes) {}

    /**
     * A read looked for batches in memory.
     *
     * @param inMemory false if they must be read from disk
     */
    default void looked(boolean inMemory) {}

    /**
     * A transaction with this many records and acks was committed, this long after the request for
     * it.
     */
    default void transactionCommitted(long records, long bytes, long acks, long nanos) {}

    default void transactionRolledBack() {}

    /** A worker has reported the end of an attempt at a stage, which took this long. */
    default void stageEnded(String pipeline, String stage, boolean done, long millis) {}

    /** A replica has decoded resting instances, from a snapshot or from their rows. */
    default void instancesDecoded(long count) {}
}
