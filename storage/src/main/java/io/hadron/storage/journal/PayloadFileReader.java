package io.hadron.storage.journal;

import io.hadron.storage.StoreClosedException;
import io.hadron.storage.files.DirectIo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Reads payloads from their files, with or without the page cache. Any thread.
 *
 * <p>Direct reads read only the requested batches. In a payload file, the batches of a log lie
 * between those of other logs, so the read-ahead of the page cache would be wasted.
 */
public final class PayloadFileReader implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;

    /** Buffers for direct reads, which need whole blocks and aligned memory. */
    private static final ThreadLocal<ByteBuffer> BLOCKS =
            ThreadLocal.withInitial(() ->
                    ByteBuffer.allocateDirect(BUFFER_BYTES + DirectIo.BLOCK)
                            .alignedSlice(DirectIo.BLOCK)
                            .limit(BUFFER_BYTES)
                            .slice());

    private final Path dir;
    private final boolean direct;
    private final int mostOpen;
    private final Set<OpenOption> options;

    /** Open files, least recently used first. Guarded by itself. */
    private final Map<Long, FileChannel> open = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Creates a reader.
     *
     * @param direct whether to bypass the page cache. Only for files that were written the same
     *     way: otherwise each read first waits until the cached part of the file is on the disk
     */
    public PayloadFileReader(Path dir, boolean direct, int mostOpen) {
        this.dir = dir;
        this.mostOpen = mostOpen;
        this.direct = direct;
        this.options =
                direct
                        ? Set.of(StandardOpenOption.READ, DirectIo.option())
                        : Set.of(StandardOpenOption.READ);
    }

    /** Copies a payload to {@code target} at its position, without moving the position. */
    public void read(PayloadPointer pointer, ByteBuffer target) throws IOException {
        while (true) {
            FileChannel channel = channel(pointer.file());
            try {
                if (direct) {
                    readBlocks(channel, pointer, target);
                } else {
                    read(channel, pointer, target.duplicate());
                }
                return;
            } catch (ClosedByInterruptException e) {
                throw new StoreClosedException("the reading thread was interrupted");
            } catch (ClosedChannelException e) {
                // Another reader was interrupted, or the file was closed as the least recently used
                // one.
                forget(pointer.file(), channel);
            }
        }
    }

    private static void read(FileChannel channel, PayloadPointer pointer, ByteBuffer target)
            throws IOException {
        int start = target.position();
        target.limit(start + pointer.size());
        while (target.hasRemaining()) {
            long at = pointer.position() + target.position() - start;
            if (channel.read(target, at) < 0) {
                throw tooShort(pointer);
            }
        }
    }

    private static void readBlocks(FileChannel channel, PayloadPointer pointer, ByteBuffer target)
            throws IOException {
        ByteBuffer blocks = BLOCKS.get();
        int to = target.position();
        int left = pointer.size();
        long at = pointer.position();
        while (left > 0) {
            int before = (int) (at % DirectIo.BLOCK);
            int wanted = Math.min(BUFFER_BYTES, DirectIo.wholeBlocks(before + left));
            int read = channel.read(blocks.clear().limit(wanted), at - before);
            int found = Math.min(left, read - before);
            if (found <= 0) {
                throw tooShort(pointer);
            }
            target.put(to, blocks, before, found);
            to += found;
            at += found;
            left -= found;
        }
    }

    private static IOException tooShort(PayloadPointer pointer) {
        return new IOException("the payload file " + pointer.file() + " ends before " + pointer);
    }

    private FileChannel channel(long number) throws IOException {
        synchronized (open) {
            FileChannel channel = open.get(number);
            if (channel == null) {
                channel = FileChannel.open(PayloadFile.path(dir, number), options);
                open.put(number, channel);
                if (open.size() > mostOpen) {
                    Iterator<FileChannel> oldest = open.values().iterator();
                    oldest.next().close();
                    oldest.remove();
                }
            }
            return channel;
        }
    }

    private void forget(long number, FileChannel channel) {
        synchronized (open) {
            open.remove(number, channel);
        }
    }

    /** Closes a deleted file. */
    public void close(PayloadFile file) throws IOException {
        synchronized (open) {
            FileChannel channel = open.remove(file.number());
            if (channel != null) {
                channel.close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (open) {
            for (FileChannel channel : open.values()) {
                channel.close();
            }
            open.clear();
        }
    }
}
