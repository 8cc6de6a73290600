package io.hadron.storage;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Settings of a node's store.
 *
 * @param dir the data directory
 * @param syncInterval in mode {@link SyncMode#INTERVAL}, the longest time before a completed write
 *     is synced
 * @param writeOnce whether large batches are stored only in the files of the journal
 */
public record StorageConfig(
        Path dir,
        SyncMode sync,
        Duration syncInterval,
        StorageMemory memory,
        StorageLimits limits,
        StorageSpace space,
        boolean writeOnce) {
    public StorageConfig {
        if (syncInterval.toMillis() < 1 || syncInterval.toMillis() > 60_000) {
            throw new IllegalArgumentException(
                    "storage.sync-interval must be between 1ms and 60s: " + syncInterval);
        }
    }

    /** The default settings for a directory. */
    public static StorageConfig at(Path dir) {
        return new StorageConfig(
                dir,
                SyncMode.ALWAYS,
                Duration.ofMillis(200),
                StorageMemory.DEFAULT,
                StorageLimits.DEFAULT,
                StorageSpace.DEFAULT,
                true);
    }

    public StorageConfig withSync(SyncMode mode) {
        return new StorageConfig(dir, mode, syncInterval, memory, limits, space, writeOnce);
    }

    public StorageConfig withMemory(StorageMemory other) {
        return new StorageConfig(dir, sync, syncInterval, other, limits, space, writeOnce);
    }

    public StorageConfig withLimits(StorageLimits other) {
        return new StorageConfig(dir, sync, syncInterval, memory, other, space, writeOnce);
    }

    public StorageConfig withWriteOnce(boolean once) {
        return new StorageConfig(dir, sync, syncInterval, memory, limits, space, once);
    }

    public StorageConfig withSpace(StorageSpace other) {
        return new StorageConfig(dir, sync, syncInterval, memory, limits, other, writeOnce);
    }
}
