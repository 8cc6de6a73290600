package io.hadron.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Deliveries returned by one poll; may be empty. Thread-safe. */
public interface DeliveryBatch extends Iterable<Delivery> {
    /** Returns the deliveries. Those of one partition are in offset order. */
    List<Delivery> deliveries();

    default int size() {
        return deliveries().size();
    }

    default boolean isEmpty() {
        return deliveries().isEmpty();
    }

    /** Acks all deliveries that are not settled yet. Much cheaper than separate acks. */
    void ackAll();

    /**
     * Acks as {@link #ackAll()} does.
     *
     * @return a future that completes when all acks are durable, or fails with {@link
     *     HadronException}
     */
    CompletableFuture<Void> ackAllAsync();

    /** Begins a transaction in which all unsettled messages of this batch are acknowledged. */
    default Transaction begin() {
        throw new UnsupportedOperationException("this batch has no transactions");
    }
}
