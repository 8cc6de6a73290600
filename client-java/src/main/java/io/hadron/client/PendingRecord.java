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

    /**
     * Returns true if an OutTable stream already has a record with this id, so the commit would not
     * store it. Waits as {@link #offset()} does. Roll back on true to make the whole transaction
     * depend on a new id.
     *
     * @throws HadronException.Conflict if the transaction was rolled back before the answer came
     * @throws IllegalStateException after a commit whose answer was lost. Ask before the commit
     */
    default boolean duplicate() {
        throw new UnsupportedOperationException("this client does not report duplicates");
    }
}
