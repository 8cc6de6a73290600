package io.hadron.storage.journal;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Frees the blocks of a deleted file in steps. A file system that discards freed blocks holds up
 * every sync meanwhile: 50 ms for 64 MiB on a virtual disk.
 */
public final class GradualFileDeleter implements AutoCloseable {
    private static final long STEP_BYTES = 4 << 20;

    /** Keeps the blocks of the file after its name is gone. */
    private final RandomAccessFile content;

    private GradualFileDeleter(RandomAccessFile content) {
        this.content = content;
    }

    /**
     * Opens a file that the caller is about to delete. Returns null if the file must stay whole,
     * since it may have a second name, as in a copy by {@code cp -l}.
     */
    public static @Nullable GradualFileDeleter prepare(Path file) {
        try {
            return hasOneName(file)
                    ? new GradualFileDeleter(new RandomAccessFile(file.toFile(), "rw"))
                    : null;
        } catch (IOException _) {
            return null; // the caller's deletion frees the blocks, or reports the failure
        }
    }

    /** Whether a change of the file's content is certain to affect no other name. */
    public static boolean hasOneName(Path file) {
        try {
            return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    && Files.getAttribute(file, "unix:nlink").equals(1);
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }

    /** Frees the blocks after a size, unless the file has a second name. */
    public static void cut(Path file, long size) {
        try (GradualFileDeleter slow = Files.size(file) > size ? prepare(file) : null) {
            if (slow != null) {
                slow.shrinkTowards(size);
                slow.content.setLength(size);
            }
        } catch (IOException _) {
            // The blocks then go with the file.
        }
    }

    /** Frees most blocks, and leaves the disk to others for half of the time. */
    public void shrink() {
        shrinkTowards(0);
    }

    private void shrinkTowards(long end) {
        try {
            for (long size = content.length() - STEP_BYTES; size > end; size -= STEP_BYTES) {
                long start = System.nanoTime();
                content.setLength(size);
                LockSupport.parkNanos(System.nanoTime() - start);
            }
        } catch (IOException _) {
            // A full disk may refuse to shorten a file. Closing frees all blocks.
        }
    }

    @Override
    public void close() throws IOException {
        content.close();
    }
}
