package io.hadron.control.stream;

import io.hadron.core.partition.AppendRefusal;
import io.hadron.proto.wire.Failure;

/** Learns whether a partition belongs to a producer's transaction. Called once, on the shard. */
public interface JoinAnswer {
    /** The partition takes batches of the transaction with this number, until its marker. */
    void joined(long number);

    void refused(AppendRefusal reason, Failure failure);
}
