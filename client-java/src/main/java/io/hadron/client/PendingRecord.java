package io.hadron.client;

import java.util.concurrent.CompletableFuture;

/** A record in a {@link Transaction}. Its place counts only if the transaction commits. */
public interface PendingRecord {
    /** Returns the stream as {@code namespace/name}. */
    String stream();

    int partition();

    /**
     * Returns the offset that the record has after a commit. Before the commit, this waits for the
     * partition's leader.
     *
     * @throws HadronException.Conflict if the transaction was rolled back before the record had an
     *     offset
     */
    long offset();

    /** As {@link #offset()}, without waiting. */
    CompletableFuture<Long> offsetAsync();
}
