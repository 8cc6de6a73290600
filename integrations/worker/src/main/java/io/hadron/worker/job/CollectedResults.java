package io.hadron.worker.job;

import io.hadron.operations.job.JobStreams;
import io.hadron.operations.job.ResultCursor;
import io.hadron.operations.work.TaskResult;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

/**
 * The argument of {@link JobCode#collect}. Each pass reads the results in input order, one at a
 * time.
 */
final class CollectedResults implements Iterable<byte[]>, AutoCloseable {
    private final JobStreams streams;
    private final long total;
    private final Queue<ResultCursor> cursors = new ConcurrentLinkedQueue<>();

    CollectedResults(JobStreams streams, long total) {
        this.streams = streams;
        this.total = total;
    }

    @Override
    public Iterator<byte[]> iterator() {
        ResultCursor cursor = new ResultCursor(streams, true);
        cursors.add(cursor);
        return LongStream.range(0, total).mapToObj(task -> read(cursor, task)).iterator();
    }

    private byte[] read(ResultCursor cursor, long task) {
        TaskResult next = cursor.next();
        if (next == null) {
            throw new IllegalStateException("The result of task " + task + " is missing.");
        }
        byte[] bytes = new byte[next.result().size()];
        try (DataInputStream in = new DataInputStream(streams.open(next.result()))) {
            in.readFully(bytes);
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        cursors.forEach(ResultCursor::close);
    }
}
