package io.hadron.control.stream;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.proto.wire.peer.TransactionMessage;

/** The post of a test in which no transaction runs. */
public final class NoTransactions implements TransactionPost {
    @Override
    public void send(TransactionMessage message) {
        throw new AssertionError("unexpected " + message);
    }

    @Override
    public void publish(long group, ProduceCall call) {
        throw new AssertionError("unexpected intent");
    }

    @Override
    public MetadataView metadata() {
        return MetadataState.genesis();
    }
}
