package io.hadron.operations.work;

import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Reads a stream up to its present end. */
public final class CatchUp {
    /** A reader does not wake its caller when it has only passed the markers of transactions. */
    private static final Duration LOOK = Duration.ofMillis(2);

    private CatchUp() {}

    /** Opens a reader with a small buffer, for streams of one partition. */
    public static Reader open(HadronClient client, String stream, long offset) {
        return client.reader(stream).from(StartAt.offset(offset)).bufferBytes(1 << 20).open();
    }

    /**
     * Returns the next record, or null at the end and after the timeout. {@link Reader#caughtUp()}
     * tells the two apart.
     *
     * @throws CancellationException if the thread is interrupted
     */
    public static @Nullable Message next(Reader reader, Duration timeout) {
        long began = System.nanoTime();
        Message message = reader.poll(Duration.ZERO);
        while (message == null
                && !reader.caughtUp()
                && System.nanoTime() - began < timeout.toNanos()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("reading was interrupted");
            }
            message = reader.poll(LOOK);
        }
        return message;
    }
}
