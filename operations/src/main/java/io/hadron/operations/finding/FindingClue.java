package io.hadron.operations.finding;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/**
 * The place of a trouble within its object. Each kind of finding has its own few fields.
 *
 * @param stage the stage of the pipeline
 * @param blockedKey the key of a blocking message, which stands before its stream
 * @param stream the stream of the blocking message, the dead letters or the events, with its
 *     namespace
 * @param partition the partition of the blocking message, the stopped mirror or the tier's trouble
 * @param offset the offset of the blocking message
 * @param key the blocked key, or the key of the last of the events
 * @param producer the source of the last of the events
 * @param reason the obstacle to the healing of a node, such as {@code no-spare-node}
 */
public record FindingClue(
        @Absent @Nullable String stage,
        @JsonProperty("key") @Absent @Nullable String blockedKey,
        @Absent @Nullable String stream,
        @Absent @Nullable Integer partition,
        @Absent @Nullable Long offset,
        @Absent @Nullable String key,
        @Absent @Nullable String producer,
        @Absent @Nullable String reason) {
    static FindingClue ofStage(String stage) {
        return new FindingClue(stage, null, null, null, null, null, null, null);
    }

    static FindingClue ofStream(String stream) {
        return new FindingClue(null, null, stream, null, null, null, null, null);
    }

    static FindingClue ofPartition(int partition) {
        return new FindingClue(null, null, null, partition, null, null, null, null);
    }

    static FindingClue ofReason(String reason) {
        return new FindingClue(null, null, null, null, null, null, null, reason);
    }

    static FindingClue ofBlocker(String key, String stream, int partition, long offset) {
        return new FindingClue(null, key, stream, partition, offset, null, null, null);
    }

    /** An empty key or producer is unknown. */
    static FindingClue ofEvent(String stream, String key, String producer) {
        return new FindingClue(
                null,
                null,
                stream,
                null,
                null,
                key.isEmpty() ? null : key,
                producer.isEmpty() ? null : producer,
                null);
    }
}
