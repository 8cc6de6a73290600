package io.hadron.control.stream;

import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;

/**
 * Identifies the partition that a controller serves.
 *
 * @param name name of the stream, for messages
 * @param index index of the partition
 */
public record PartitionPlace(ObjectId stream, QualifiedName name, int index) {
    @Override
    public String toString() {
        return name + "/" + index;
    }

    /** Whether the partition is the log of a transaction controller. */
    public boolean holdsDecisions() {
        return name.equals(TransactionStream.NAME);
    }
}
