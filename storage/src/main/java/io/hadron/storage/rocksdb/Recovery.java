package io.hadron.storage.rocksdb;

import io.hadron.storage.files.SetAsideFolder;
import io.hadron.storage.journal.JournalPosition;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Brings a stopped store back. Creating a recovery only reads, so a refused store stays as it was.
 */
sealed interface Recovery permits JournalRecovery, LogRecovery {
    /** The number that {@link #run} will reach, for the comparison with the witness. */
    long found();

    /** Whether changes are missing in a way that a kill cannot cause. */
    boolean machineDied();

    /** True if the last acknowledged commit may be missing, although each one was synced. */
    default boolean unsure() {
        return false;
    }

    /** Keeps the files with changes that the recovery gives up. */
    void keep(SetAsideFolder aside) throws IOException;

    /** Prepares the files for {@link Engine#open}. */
    Engine.Past prepare() throws IOException;

    /** Ends the recovery. All recovered changes are then in synced tables. */
    Recovered run(Engine engine) throws IOException, RocksDBException;

    /**
     * The result of a recovery.
     *
     * @param last the number of the last recovered change or commit
     * @param journal the start of the next journal; null in a store without one
     */
    record Recovered(long last, LogTable logs, @Nullable JournalPosition journal) {}
}
