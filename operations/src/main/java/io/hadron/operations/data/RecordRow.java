package io.hadron.operations.data;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/**
 * A record of a stream.
 *
 * @param stream the name with its namespace
 * @param offset negative for a value of a pipeline that is in no stream
 * @param term the term of the leader that wrote the record
 * @param attempt counts the deliveries to a group from 1; 0 = not delivered by a group
 * @param recordId names the record among all others, for deduplication
 * @param redrives how often the record was sent back from a dead-letter stream, if ever
 * @param originalId the id that a redriven record had at first
 */
public record RecordRow(
        String stream,
        int partition,
        long offset,
        long term,
        @JsonUnwrapped RecordContents contents,
        int attempt,
        @Absent @Nullable String recordId,
        @Absent @Nullable Integer redrives,
        @Absent @Nullable String originalId) {
    public RecordRow withAttempt(int number) {
        return new RecordRow(
                stream, partition, offset, term, contents, number, recordId, redrives, originalId);
    }

    RecordRow withoutId() {
        return new RecordRow(
                stream, partition, offset, term, contents, attempt, null, redrives, originalId);
    }
}
