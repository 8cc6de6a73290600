package io.hadron.operations.deadletter;

import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.operations.Call;
import io.hadron.operations.data.Backlog;
import io.hadron.proto.ErrorCode;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the contents of a dead-letter stream. */
final class StreamSize {
    private static final long MOST_COUNTED = 100_000;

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

    /**
     * Returns the number of records on a stream. Returns the number of offsets instead if counting
     * would take long, or if the caller may not read the stream.
     */
    static long records(Call call, String stream) {
        long most = offsets(call, stream);
        if (most == 0 || most > MOST_COUNTED) {
            return most;
        }
        AtomicLong count = new AtomicLong();
        try {
            Backlog.read(call, stream, StartAt.first(), record -> count.incrementAndGet() > 0);
        } catch (HadronException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            call.say("the number of records is an upper bound: " + e.fault().message());
            return most;
        }
        return count.get();
    }
}
