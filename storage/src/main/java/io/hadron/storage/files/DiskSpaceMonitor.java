package io.hadron.storage.files;

import io.hadron.storage.SpaceState;
import io.hadron.storage.StorageSpace;
import io.hadron.storage.StoreObserver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the free disk space, and keeps a ballast file that can be deleted when the disk is full.
 */
public final class DiskSpaceMonitor {
    private static final Logger log = LoggerFactory.getLogger(DiskSpaceMonitor.class);
    private static final int CHUNK = 256 << 10;
    private static final int CHUNKS_AT_ONCE = 4;

    private final Path dir;
    private final Path ballast;
    private final StorageSpace space;
    private final StoreObserver observer;
    private volatile SpaceState state = SpaceState.OK;
    private volatile long freeBytes;
    private boolean released;
    private boolean isRandom;

    /**
     * Cached, because finding it reads the list of all mounts, and the checks run several times a
     * second.
     */
    private @Nullable FileStore fileStore;

    public DiskSpaceMonitor(StorePaths files, StorageSpace space, StoreObserver observer) {
        this.dir = files.dir();
        this.ballast = files.ballast();
        this.space = space;
        this.observer = observer;
    }

    public SpaceState state() {
        return state;
    }

    public long freeBytes() {
        return freeBytes;
    }

    /** Tells whether the node would still take new data after writing this many bytes. */
    public boolean hasRoom(long bytes) {
        return freeBytes - bytes >= space.fullBelow();
    }

    public void requireRoom(long bytes) throws IOException {
        if (!hasRoom(bytes)) {
            throw new IOException(
                    dir + " needs " + ((space.fullBelow() + bytes) >> 20) + " MiB of free space");
        }
    }

    /**
     * Checks the free space, reports a changed level, and refills the ballast file if there is
     * enough space.
     */
    public synchronized void poll() throws IOException {
        if (fileStore == null) {
            fileStore = Files.getFileStore(dir);
            shrink();
        }
        freeBytes = fileStore.getUsableSpace();
        SpaceState now = space.stateFor(freeBytes);
        if (now != state) {
            state = now;
            log.warn("disk space is {}: {} MiB free in {}", now, freeBytes >> 20, dir);
            observer.spaceChanged(now, freeBytes);
        }
        if (now == SpaceState.OK && freeBytes > space.lowBelow() + 2 * space.reserve()) {
            released = false;
            refill();
        }
    }

    /** See {@link io.hadron.storage.Store#releaseReserve}. */
    public synchronized void release() throws IOException {
        if (!released && Files.deleteIfExists(ballast)) {
            log.warn(
                    "deleted the reserve of {} MiB in {} to free disk space",
                    space.reserve() >> 20,
                    dir);
        }
        released = true;
    }

    /** The reserve may have been larger at the last start. */
    private void shrink() throws IOException {
        if (Files.exists(ballast)) {
            try (FileChannel channel = FileChannel.open(ballast, StandardOpenOption.WRITE)) {
                channel.truncate(space.reserve());
            }
        }
    }

    /** Writes random bytes, since a file system that compresses stores zeros as holes. */
    private void refill() throws IOException {
        long size = Files.exists(ballast) ? Files.size(ballast) : 0;
        if (size > 0 && !isRandom && beginsWithZeros()) {
            Files.delete(ballast);
            size = 0;
        }
        isRandom = true;
        if (size >= space.reserve()) {
            return;
        }
        try (FileChannel channel =
                FileChannel.open(ballast, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
            for (int i = 0; i < CHUNKS_AT_ONCE && size < space.reserve(); i++) {
                for (chunk.clear(); chunk.hasRemaining(); ) {
                    chunk.putLong(ThreadLocalRandom.current().nextLong());
                }
                size +=
                        channel.write(
                                chunk.flip().limit((int) Math.min(CHUNK, space.reserve() - size)));
            }
            // Each check writes and syncs only a small part. Otherwise, the whole file would go
            // from the page cache to the disk at once, and delay every group commit.
            channel.force(false);
        }
    }

    /** Version 1.1 and older filled the file with zeros. */
    private boolean beginsWithZeros() throws IOException {
        try (InputStream in = Files.newInputStream(ballast)) {
            byte[] first = in.readNBytes(Long.BYTES);
            return Arrays.equals(first, new byte[first.length]);
        }
    }
}
