package io.hadron.core.model;

/** A partition to which the broker writes dead letters or outputs, as an idempotent producer. */
public record TargetPartition(ObjectId stream, int partition) {
    /** No stream has this id, so records for this target are dropped. */
    public static final TargetPartition NOWHERE =
            new TargetPartition(new ObjectId(Long.MAX_VALUE), 0);

    public TargetPartition {
        if (partition < 0) {
            throw new IllegalArgumentException("partition must not be negative: " + partition);
        }
    }

    /** Stands for a group's {@link OwnLetters}, whose stream may not exist yet. */
    public static TargetPartition ownLetters(ObjectId group) {
        return new TargetPartition(group, 0);
    }
}
