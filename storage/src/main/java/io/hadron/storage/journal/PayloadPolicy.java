package io.hadron.storage.journal;

import io.hadron.storage.StorageConfig;
import io.hadron.storage.files.DirectIo;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Decides which batches are written only once, to a payload file, and how these files are kept.
 *
 * @param commitBytes from this many queued bytes on, writing them once is worth an additional sync
 * @param batchBytes smaller batches are stored in the database
 * @param fileBytes target size of a file
 * @param openFiles limit for open files, separately for reads with and without the page cache
 * @param deadBytes fewer dead bytes in all files are not worth moving any batch
 * @param period the time between two rounds of the {@code FileKeeper}
 */
public record PayloadPolicy(
        long commitBytes,
        int batchBytes,
        long fileBytes,
        int openFiles,
        long deadBytes,
        Duration period) {
    private static final long MIB = 1 << 20;
    private static final int OPEN_FILES = 128;
    private static final long DEAD_BYTES = 32 * MIB;

    /** A file takes at most this part of a small disk. */
    private static final int DISK_PART = 64;

    /** For tests, with a short period. */
    public PayloadPolicy(long commitBytes, int batchBytes, long fileBytes) {
        this(commitBytes, batchBytes, fileBytes, OPEN_FILES, DEAD_BYTES, Duration.ofMillis(200));
    }

    public static PayloadPolicy of(StorageConfig config) {
        long fileBytes = Math.min(config.memory().memtables(), diskBytes(config.dir()) / DISK_PART);
        return new PayloadPolicy(
                MIB / 2,
                config.writeOnce() ? DirectIo.BLOCK : Integer.MAX_VALUE,
                Math.clamp(fileBytes, MIB, 64 * MIB),
                Math.min(OPEN_FILES, config.memory().openFiles() / 4),
                DEAD_BYTES,
                Duration.ofSeconds(5));
    }

    /** The directory may not exist yet. */
    private static long diskBytes(Path dir) {
        for (Path path = dir.toAbsolutePath(); path != null; path = path.getParent()) {
            long bytes = path.toFile().getTotalSpace();
            if (bytes > 0) {
                return bytes;
            }
        }
        return Long.MAX_VALUE;
    }

    public boolean isWorthASync(long queuedBytes) {
        return queuedBytes >= commitBytes;
    }

    /**
     * The padding of a frame stays on the disk as long as its batches. It must be the smaller part.
     */
    public boolean isWorthThePadding(long queuedBytes) {
        return queuedBytes >= Math.min(commitBytes, 2L * DirectIo.BLOCK);
    }
}
