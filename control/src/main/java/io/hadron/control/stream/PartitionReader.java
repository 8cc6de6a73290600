package io.hadron.control.stream;

import io.hadron.proto.wire.Failure;

/**
 * A reader that waits for data at the end of a partition. Exactly one of these methods is called
 * per wait, on the shard.
 */
public interface PartitionReader {
    /** More data is committed. */
    void dataArrived();

    /** The partition stopped serving. */
    void failed(Failure failure);
}
