package io.hadron.worker.job;

import com.fasterxml.jackson.core.JsonParser;
import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.core.model.Owned;
import io.hadron.operations.Json;
import io.hadron.operations.data.Utf8;
import io.hadron.operations.job.JobStreams;
import io.hadron.operations.work.StoredResult;
import io.hadron.plugin.Fatal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Stores large results as chunks, before the turn's commit. Only a committed record names the
 * chunks, so those of a lost turn are never read.
 */
final class ResultStore {
    private static final int INLINE_BYTES = 32 << 10;
    private static final int CHUNK_BYTES = 512 << 10;

    private final JobStreams streams;

    ResultStore(JobStreams streams) {
        this.streams = streams;
    }

    StoredResult ofTask(byte[] result) {
        return result.length <= INLINE_BYTES
                ? new StoredResult(formOf(result), result.length, result, List.of())
                : inChunks(result);
    }

    /**
     * The job's own result always goes here, since {@code seen} can be read with the right to view.
     */
    StoredResult inChunks(byte[] result) {
        if (result.length > StoredResult.MAX_BYTES) {
            throw new Fatal(
                    "The result has "
                            + result.length
                            + " bytes; the limit is 100 MiB. Write large data to a file or a bucket, and return its name.");
        }
        List<Long> offsets = new ArrayList<>();
        try (Publisher chunks = streams.client().publisher(streams.job().owned(Owned.CHUNKS))) {
            for (int from = 0; from < result.length; from += CHUNK_BYTES) {
                byte[] chunk =
                        Arrays.copyOfRange(
                                result, from, Math.min(result.length, from + CHUNK_BYTES));
                offsets.add(chunks.publish(Event.record(null, chunk)).offset());
            }
        }
        return new StoredResult(formOf(result), result.length, new byte[0], offsets);
    }

    static StoredResult.Form formOf(byte[] result) {
        if (!Utf8.isValid(result, 0, result.length)) {
            return StoredResult.Form.BINARY;
        }
        try (JsonParser json = Json.parser(result, 0, result.length)) {
            boolean oneValue = json.nextToken() != null && json.skipChildren().nextToken() == null;
            return oneValue ? StoredResult.Form.JSON : StoredResult.Form.TEXT;
        } catch (IOException noJson) {
            return StoredResult.Form.TEXT;
        }
    }
}
