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
 * @param recordId names the record among all others
 * @param redrives how often the record was sent back from a dead-letter stream, if ever
 * @param originalId the id that a redriven record had at first
 * @param workId the id by which to drop repeated work; a redrive and a restore keep it
 * @param addressee the only group or pipeline that gets the record, as Kind/name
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
        @Absent @Nullable String originalId,
        @Absent @Nullable String workId,
        @Absent @Nullable String addressee) {
    public RecordRow withAttempt(int number) {
        return with(number, recordId, workId);
    }

    RecordRow withoutId() {
        return with(attempt, null, null);
    }

    private RecordRow with(int number, @Nullable String id, @Nullable String work) {
        return new RecordRow(
                stream,
                partition,
                offset,
                term,
                contents,
                number,
                id,
                redrives,
                originalId,
                work,
                addressee);
    }
}
