package io.hadron.storage;

import java.util.List;

/**
 * Stores the state of the metadata machine as a map, together with the last Raft entry that the
 * state contains. One thread at a time, and never a virtual one. Faults of the disk are thrown as
 * {@link MetadataStoreException}, and are fatal for the process.
 */
public interface MetadataStore extends AutoCloseable {

    /** Loads the whole map, with all applied changes. */
    MetadataImage load();

    /**
     * Ends the read-only state of a store that was opened for the checks of a start. Idempotent.
     */
    default void beginWrites() {}

    /**
     * Applies changes and their place in the Raft log atomically. They survive a crash of the
     * process, but a crash of the machine only after {@link #sync()}. The Raft log is replayed from
     * the applied index.
     *
     * @param changes may be empty; a later change of a key wins
     */
    void apply(List<MetadataChange> changes, long term, long index);

    /** Makes all applied changes durable. */
    void sync();

    /** Syncs and closes. Idempotent. */
    @Override
    void close();
}
