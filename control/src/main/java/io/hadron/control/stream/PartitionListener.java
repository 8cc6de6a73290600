package io.hadron.control.stream;

import io.hadron.core.partition.Intent;

/**
 * Follows the progress of a partition's log; implemented by the consumer controller. Called on the
 * shard.
 */
public interface PartitionListener {
    /**
     * Reports the current committed end and low mark. Both only grow while the partition serves.
     */
    void advanced(long committedEnd, long lowMark);

    /** An undecided intent has become visible, or was dropped. */
    default void decided(Intent intent) {}

    /** The partition has stopped serving. */
    default void stopped() {}
}
