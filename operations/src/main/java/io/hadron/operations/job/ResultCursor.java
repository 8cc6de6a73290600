package io.hadron.operations.job;

import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.core.model.Owned;
import io.hadron.operations.work.TaskResult;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the results of a job's tasks, in the order of their commits or of their inputs. Not
 * thread-safe.
 */
public final class ResultCursor implements AutoCloseable {
    /** Beyond this, only the offset of an early result is kept, and the record is read twice. */
    private static final int HELD_BYTES = 2 << 20;

    private static final int NEIGHBOURS = 1_000;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Early(long offset, byte @Nullable [] value) {}

    private final JobStreams streams;
    private final boolean ordered;
    private final TreeMap<Long, Early> early = new TreeMap<>();
    private Reader reader;
    private long position;
    private long nextTask;
    private int heldBytes;
    private boolean complete;

    public ResultCursor(JobStreams streams, boolean ordered) {
        this.streams = streams;
        this.ordered = ordered;
        reader = streams.from(Owned.RESULTS, 0);
    }

    /** Returns null if the next result does not exist yet. */
    public @Nullable TaskResult next() {
        while (!early.containsKey(nextTask)) {
            Message message = streams.next(reader);
            if (message == null) {
                return complete && !early.isEmpty() ? takeEarliest() : null;
            }
            position = message.offset() + 1;
            byte[] value = Objects.requireNonNullElse(message.value(), new byte[0]);
            TaskResult result = TaskResult.decode(value);
            if (!ordered || result.task() == nextTask) {
                nextTask++;
                return result;
            }
            // A smaller number is a late commit into a gap that was passed after the job's end.
            if (result.task() > nextTask) {
                hold(result.task(), message.offset(), value);
            }
        }
        return takeEarliest();
    }

    /** From now on the cursor passes over tasks without a result. */
    public void jobHasEnded() {
        complete = true;
        // The old reader may take an earlier end of the stream for the present one.
        reader.close();
        reader = streams.from(Owned.RESULTS, position);
    }

    private TaskResult takeEarliest() {
        Map.Entry<Long, Early> first = early.pollFirstEntry();
        nextTask = first.getKey() + 1;
        byte[] held = first.getValue().value();
        if (held != null) {
            heldBytes -= held.length;
            return TaskResult.decode(held);
        }
        long offset = first.getValue().offset();
        try (Reader again =
                streams.client()
                        .reader(streams.job().owned(Owned.RESULTS))
                        .from(StartAt.offset(offset))
                        .bufferBytes(64 << 10)
                        .open()) {
            TaskResult result = TaskResult.decode(streams.valueAt(again, offset));
            holdNeighbours(again);
            return result;
        }
    }

    /** The next records are usually due soon, and would else need a reader each. */
    private void holdNeighbours(Reader again) {
        for (int left = NEIGHBOURS; left > 0 && heldBytes < HELD_BYTES / 2; left--) {
            Message message = again.poll(Duration.ZERO);
            byte[] value = message == null ? null : message.value();
            if (value == null) {
                return;
            }
            long task = TaskResult.decode(value).task();
            Early known = early.get(task);
            if (known != null && known.value() == null) {
                hold(task, known.offset(), value);
            }
        }
    }

    private void hold(long task, long offset, byte[] value) {
        boolean fits = heldBytes + value.length <= HELD_BYTES;
        heldBytes += fits ? value.length : 0;
        early.put(task, new Early(offset, fits ? value : null));
    }

    @Override
    public void close() {
        reader.close();
    }
}
