package io.hadron.client;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Publishes events to one stream. Thread-safe.
 *
 * <p>A publisher is idempotent: its retries never create duplicates. Events that one thread
 * publishes to one partition keep their order.
 */
public interface Publisher extends AutoCloseable {
    /** Returns the stream as {@code namespace/name}. */
    String stream();

    /** Returns the number of partitions that this publisher knows of. */
    int partitions();

    /**
     * Publishes an event and waits for the acknowledgement. Concurrent calls share batches.
     *
     * @return the record's position in the stream
     * @throws HadronException if publishing failed; {@link HadronException#outcome()} says whether
     *     the record may still appear
     * @throws IllegalStateException on a thread of the client, which must not wait
     */
    Receipt publish(Event event);

    /**
     * Publishes an event without waiting for the acknowledgement. The cheapest form, since it
     * allocates nothing per record.
     *
     * <p>If the buffer is full, the call waits for room or fails, as {@link
     * PublisherOptions#whenFull} says.
     *
     * @param callback called once with the result, unless this method throws
     * @throws HadronException if the event is refused at once, for instance because it is too large
     *     or the publisher is closed
     */
    void publish(Event event, ReceiptCallback callback);

    /**
     * Publishes an event without waiting for the acknowledgement.
     *
     * @return a future that completes when the record is acknowledged, or fails with {@link
     *     HadronException}
     */
    CompletableFuture<Receipt> publishAsync(Event event);

    /**
     * Checks an event's size, headers, time and id against the rules of the stream, without
     * publishing it. Interceptors do not run.
     *
     * @return a warning if retention would delete the record at once, else null
     * @throws HadronException.Invalid if the stream would refuse the event
     */
    default @Nullable String check(Event event) {
        throw new UnsupportedOperationException("this publisher cannot check events");
    }

    /** Returns a view of this publisher whose methods return futures. */
    AsyncPublisher async();

    /**
     * Sends all buffered records and waits until each of them has succeeded or failed.
     *
     * @throws IllegalStateException on a thread of the client, which must not wait
     */
    void flush();

    /** Returns the bytes of the buffer in use, for metrics. */
    long bufferedBytes();

    /**
     * Sends all buffered records, waits for their results and frees the buffer. Records without a
     * result after 30 seconds fail, unless a quota delays them. Later calls fail with {@link
     * HadronException.Closed}.
     *
     * <p>On a thread of the client, the call returns at once and closing continues in the
     * background.
     */
    @Override
    void close();
}
