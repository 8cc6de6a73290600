package io.hadron.storage.rocksdb;

import java.io.IOException;
import org.rocksdb.RocksDBException;

/**
 * Makes commits durable: the {@link Journal}, or the database's {@link WriteAheadLog} in stores
 * that an older build may still open. Its numbers go to the {@code Witness}.
 */
sealed interface CommitLog permits Journal, WriteAheadLog {
    /** Whether the next commit keeps its large batches out of the database. */
    boolean pointsWith(long queuedBytes);

    /** Writes the changes with the batches of the {@link PayloadWriter}. Readers then see them. */
    void commit(Changes changes) throws RocksDBException, IOException;

    /** Does the work that the completions need not wait for. */
    void completed() throws RocksDBException, IOException;

    /** The last number that survives a crash of the process. Any thread. */
    long written();

    /** The last number that survives a crash of the machine. Any thread. */
    long synced();

    /** Syncs all commits so far. Any thread. */
    void sync() throws RocksDBException, IOException;
}
