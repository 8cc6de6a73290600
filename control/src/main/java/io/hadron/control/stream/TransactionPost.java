package io.hadron.control.stream;

import io.hadron.core.cluster.MetadataView;
import io.hadron.proto.wire.peer.TransactionMessage;

/**
 * Carries the messages of transactions to the leader of a control group, on any node. Thread-safe.
 */
public interface TransactionPost {
    /** Sends a message once. It may be lost. */
    void send(TransactionMessage message);

    /** Appends an intent to a partition. The call is always answered, on any thread. */
    void publish(long group, ProduceCall call);

    /** The metadata by which messages are routed. */
    MetadataView metadata();
}
