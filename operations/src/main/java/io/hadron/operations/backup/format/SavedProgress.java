package io.hadron.operations.backup.format;

import io.hadron.core.consumer.model.OffsetRanges;

/**
 * The progress of a group or pipeline in one partition.
 *
 * @param name the name within the stream's namespace, or the id of a Kafka group
 * @param head the first offset that was never begun; the committed offset of a Kafka group
 * @param unfinished the unfinished offsets below the head
 * @param metadata the text that a Kafka group has committed with its offset
 */
public record SavedProgress(
        PartitionKey partition,
        Owner owner,
        String name,
        long head,
        OffsetRanges unfinished,
        String metadata) {
    /** The kinds of objects with progress. Their names are stored. */
    public enum Owner {
        GROUP,
        PIPELINE,
        KAFKA_GROUP,
        SCHEDULE
    }
}
