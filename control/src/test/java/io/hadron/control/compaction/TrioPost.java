package io.hadron.control.compaction;

import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.TransactionPost;
import io.hadron.core.cluster.MetadataView;
import io.hadron.proto.wire.peer.TransactionMessage;

/** Loses all messages to transaction controllers. */
record TrioPost(MetadataView metadata) implements TransactionPost {
    @Override
    public void send(TransactionMessage message) {}

    @Override
    public void publish(long group, ProduceCall call) {
        throw new AssertionError("unexpected intent");
    }
}
