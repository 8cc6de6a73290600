package io.hadron.operations.work;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.ReadMemory;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.operations.Deadline;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stream of one partition for a status. Neither an open transaction nor a trim holds it up.
 */
public final class OwnedReader implements AutoCloseable {
    /** Up to this distance, reading on is cheaper than opening another reader. */
    private static final int NEAR = 200;

    /** A status may be read inside a node, and parked records have up to 100 MiB. */
    private static final class SmallBatches implements ReadMemory {
        @Override
        public int largestBatch() {
            return 8 << 20;
        }

        @Override
        public boolean tryTake(long bytes) {
            return true;
        }

        @Override
        public void give(long bytes) {}
    }

    private final HadronClient client;
    private final String stream;
    private final Duration timeout;
    private Reader reader;

    public OwnedReader(HadronClient client, String stream, StartAt start, Duration timeout) {
        this.client = client;
        this.stream = stream;
        this.timeout = timeout;
        reader = open(start);
    }

    private Reader open(StartAt start) {
        return client.reader(stream)
                .from(start)
                .bufferBytes(128 << 10)
                .memory(new SmallBatches())
                .skipUndecided((_, _) -> {})
                .open();
    }

    /** Returns null at the end, and fails as UNAVAILABLE after the timeout. */
    public @Nullable Message next() {
        Deadline deadline = Deadline.after(timeout);
        do {
            try {
                Message message = CatchUp.next(reader, timeout);
                if (message != null || !deadline.isOver()) {
                    return message;
                }
            } catch (HadronException.OutOfRange trimmed) {
                reopen(StartAt.first());
            }
        } while (!deadline.isOver());
        throw new OperationFailure(
                FailureKind.UNAVAILABLE,
                stream + " has not answered in time",
                "see hadron cluster status, and try again");
    }

    /** Returns the next record at or after an offset. */
    public @Nullable Message nextFrom(long offset) {
        if (reader.position(0) >= 0 && offset - reader.position(0) > NEAR) {
            reopen(StartAt.offset(offset));
        }
        Message message = next();
        while (message != null && message.offset() < offset) {
            message = next();
        }
        return message;
    }

    private void reopen(StartAt start) {
        reader.close();
        reader = open(start);
    }

    @Override
    public void close() {
        reader.close();
    }
}
