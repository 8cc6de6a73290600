package io.hadron.operations.deadletter;

import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Call;

/** Counts the contents of a dead-letter stream. */
final class StreamSize {

    private StreamSize() {}

    /**
     * Returns the number of offsets in use on a stream. Control batches use offsets too, so there
     * may be fewer records.
     */
    static long offsets(Call call, String stream) {
        return call.admin().offsets(stream, StartAt.latest()).stream()
                .mapToLong(offsets -> offsets.committedEnd() - offsets.lowMark())
                .sum();
    }

    static long records(Call call, String stream) {
        return call.admin().offsets(stream, StartAt.first()).stream()
                .mapToLong(PartitionOffsets::records)
                .sum();
    }
}
