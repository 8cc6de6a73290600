package io.hadron.control.stream;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.proto.wire.peer.TransactionMessage;

/** The post of a test without a transaction controller. */
public record NoTransactions(MetadataView metadata) implements TransactionPost {
    public NoTransactions() {
        this(MetadataState.genesis());
    }

    @Override
    public void send(TransactionMessage message) {
        if (message.getAskedCount() == 0) {
            throw new AssertionError("unexpected " + message);
        }
    }

    @Override
    public void publish(long group, ProduceCall call) {
        throw new AssertionError("unexpected intent");
    }
}
