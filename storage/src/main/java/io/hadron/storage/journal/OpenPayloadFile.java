package io.hadron.storage.journal;

import io.hadron.storage.files.DirectIo;
import io.hadron.storage.files.NativeBuffer;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The payload file that is being written. Writer thread only, except for {@link #sync}. */
public final class OpenPayloadFile implements AutoCloseable {
    /** A larger commit takes several writes. */
    public static final int WRITE_BYTES = 4 << 20;

    private static final byte[] PADDING = new byte[DirectIo.BLOCK];
    private static final int ZERO_BYTES = 256 << 10;
    private static final ByteBuffer ZEROS =
            Arena.global().allocate(ZERO_BYTES, DirectIo.BLOCK).asByteBuffer();

    private final long number;
    private final FileChannel plain;

    /** Writes and syncs in one call. Null where such a write is not durable. */
    private final @Nullable FileChannel syncing;

    private final NativeBuffer buffer;
    private final boolean reused;
    private volatile long position;
    private volatile long size;

    /** Whether {@link #plain} has written bytes since the writer's last sync. */
    private boolean dirty;

    private boolean syncFailed;

    /** Opens an existing file, and overwrites it from its start. */
    public OpenPayloadFile(Path path, boolean direct, NativeBuffer buffer) throws IOException {
        this(path, direct, buffer, System.getProperty("os.name", ""));
    }

    OpenPayloadFile(Path path, boolean direct, NativeBuffer buffer, String system)
            throws IOException {
        this.number = PayloadFile.number(path);
        this.buffer = buffer;
        // A file from a weaker sync mode may end within a block.
        this.size = Files.size(path) / DirectIo.BLOCK * DirectIo.BLOCK;
        this.reused = size > DirectIo.BLOCK; // a new file may begin with a seal
        Set<OpenOption> options = new HashSet<>(Set.of(StandardOpenOption.WRITE));
        if (direct) {
            options.add(DirectIo.option());
        }
        plain = FileChannel.open(path, options);
        options.add(StandardOpenOption.DSYNC);
        try {
            if (reused) {
                plain.force(false); // frames will vouch for this size
            }
            // On macOS, O_DSYNC leaves the bytes in the drive's cache. Only force() empties it.
            syncing = system.equals("Linux") ? FileChannel.open(path, options) : null;
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    public long number() {
        return number;
    }

    /** Between commits, the end of the last one. */
    public long position() {
        return position;
    }

    public boolean isReused() {
        return reused;
    }

    /** The size of the blocks after the position. Any thread. */
    public long bytesAhead() {
        return size - position;
    }

    /** Adds bytes to the present commit, without moving their position. */
    public void put(ByteBuffer bytes) throws IOException {
        for (int at = bytes.position(); at < bytes.limit(); ) {
            if (buffer.bytes().position() == WRITE_BYTES) {
                dirty = true;
                writeOut(plain, 0);
            }
            int part = Math.min(bytes.limit() - at, WRITE_BYTES - buffer.bytes().position());
            ByteBuffer into = buffer.room(part);
            into.put(into.position(), bytes, at, part).position(into.position() + part);
            at += part;
        }
    }

    /** Fills the commit up to a multiple of {@code unit}, and writes it. */
    public void finish(int unit, boolean sync) throws IOException {
        finish(unit, null, sync);
    }

    /** As above. A seal gets a block behind the commit, in which the next commit begins. */
    public void finish(int unit, @Nullable ByteBuffer seal, boolean sync) throws IOException {
        ByteBuffer rest = buffer.bytes();
        rest.put(PADDING, 0, Math.floorMod(-rest.position(), unit));
        int sealBytes = seal == null ? 0 : DirectIo.BLOCK;
        if (seal != null) {
            int zeros = sealBytes - seal.remaining();
            rest = buffer.room(sealBytes).put(seal).put(PADDING, 0, zeros);
        }
        if (sync && syncing != null && !dirty && rest.position() <= bytesAhead()) {
            writeOut(syncing, sealBytes);
            return;
        }
        writeOut(plain, sealBytes);
        if (sync) {
            sync();
        }
        dirty = !sync;
    }

    /** Appends zeros, so that later syncs need not store a new size of the file. */
    public void extend() throws IOException {
        dirty = true;
        size = write(plain, ZEROS.duplicate(), size);
    }

    private void writeOut(FileChannel channel, int sealBytes) throws IOException {
        long end = write(channel, buffer.bytes().flip(), position);
        buffer.bytes().clear();
        position = end - sealBytes;
        size = Math.max(size, end);
    }

    private static long write(FileChannel channel, ByteBuffer bytes, long from) throws IOException {
        long at = from;
        while (bytes.hasRemaining()) {
            at += channel.write(bytes, at);
        }
        return at;
    }

    /** Any thread. Returns false if the file is closed. */
    public synchronized boolean sync() throws IOException {
        if (syncFailed) {
            // The system reports lost pages only once, perhaps to another thread.
            throw new IOException("an earlier sync of payload file " + number + " has failed");
        }
        if (!plain.isOpen()) {
            return false;
        }
        syncFailed = true;
        plain.force(false);
        syncFailed = false;
        return true;
    }

    @Override
    public synchronized void close() throws IOException {
        try (plain) {
            if (syncing != null) {
                syncing.close();
            }
        }
    }
}
