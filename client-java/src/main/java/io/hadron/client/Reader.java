package io.hadron.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Reads the committed records of a stream without a consumer group. Thread-safe; several threads
 * may poll one reader.
 *
 * <p>Records of one partition come in offset order and without repeats, even after a reconnect.
 * Records for one group or pipeline are skipped; see {@link ReaderBuilder#withAddressed}.
 */
public interface Reader extends AutoCloseable, Iterable<Message> {
    /**
     * Waits for the next record.
     *
     * @param timeout the longest wait; zero = only return a record that has already arrived
     * @return null if no record came in time or the thread was interrupted
     * @throws HadronException.OutOfRange if retention deleted the next record before it was read,
     *     or if a forced recovery has lost records that were read
     * @throws HadronException.Closed if the reader is closed
     * @throws IllegalStateException on a thread of the client, which must not wait
     */
    @Nullable Message poll(Duration timeout);

    /**
     * Returns whether the reader has handed out every record that was committed when the partitions
     * last answered. Use it to read a stream up to its current end.
     */
    boolean caughtUp();

    /**
     * Returns why old records are late, for people; null = no partition has waited for tiered
     * storage for two seconds. The reader goes on by itself when the records arrive.
     */
    default @Nullable String waitsFor() {
        return null;
    }

    /**
     * Returns the offset of the partition's next record; -1 = not known yet.
     *
     * @throws IllegalArgumentException if this reader does not read the partition
     */
    long position(int partition);

    /**
     * Returns the {@link Message#originId} of the offset before the {@link #position}. Store both
     * to go on later with {@link ReaderBuilder#originsBefore}.
     */
    default long originBefore(int partition) {
        return 0;
    }

    /** Stops reading. Later polls fail with {@link HadronException.Closed}. */
    @Override
    void close();
}
