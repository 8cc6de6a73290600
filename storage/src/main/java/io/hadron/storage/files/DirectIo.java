package io.hadron.storage.files;

import io.hadron.storage.StorageConfig;
import io.hadron.storage.SyncMode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Decides whether table, blob and payload files bypass the page cache.
 *
 * <p>With {@link SyncMode#ALWAYS} they do. A sync of the write-ahead log also writes out other
 * files' data in the page cache, because of the file system's journal, so buffered flushes would
 * delay every group commit. In the weaker modes the page cache makes writes fast, and keeps recent
 * data for readers.
 */
public final class DirectIo {
    /** Direct reads and writes need buffers, positions and sizes that are multiples of this. */
    public static final int BLOCK = 4096;

    private static final String PROBE = "direct-io.probe";

    private DirectIo() {}

    public static boolean wanted(StorageConfig config) {
        return config.sync() == SyncMode.ALWAYS && supported(config.dir());
    }

    /**
     * Some file systems refuse direct access, and RocksDB would then not open. Others, such as ZFS,
     * need larger blocks.
     */
    private static boolean supported(Path dir) {
        Path probe = dir.resolve(PROBE);
        try {
            if (BLOCK % Files.getFileStore(dir).getBlockSize() != 0) {
                return false;
            }
            try (FileChannel channel =
                    FileChannel.open(
                            probe, StandardOpenOption.CREATE, StandardOpenOption.WRITE, option())) {
                return channel.isOpen();
            } finally {
                Files.deleteIfExists(probe);
            }
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Rounds a size up to whole blocks. */
    public static int wholeBlocks(int bytes) {
        return Math.ceilDiv(bytes, BLOCK) * BLOCK;
    }

    /**
     * The option that makes a channel bypass the page cache. It is not part of the Java standard,
     * so it is found by name.
     *
     * @throws UnsupportedOperationException if the JDK does not have the option
     */
    public static OpenOption option() {
        try {
            return (OpenOption)
                    Class.forName("com.sun.nio.file.ExtendedOpenOption")
                            .getField("DIRECT")
                            .get(null);
        } catch (ReflectiveOperationException e) {
            throw new UnsupportedOperationException("no direct writes on this JDK", e);
        }
    }
}
