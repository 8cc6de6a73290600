package io.hadron.core.model;

/** A partition to which the broker writes dead letters or outputs, as an idempotent producer. */
public record TargetPartition(ObjectId stream, int partition) {
    public TargetPartition {
        if (partition < 0) {
            throw new IllegalArgumentException("partition must not be negative: " + partition);
        }
    }
}
