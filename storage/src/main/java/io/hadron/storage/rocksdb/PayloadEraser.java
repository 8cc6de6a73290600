package io.hadron.storage.rocksdb;

import io.hadron.storage.DurableFile;
import io.hadron.storage.files.DiskSpaceMonitor;
import io.hadron.storage.files.StorePaths;
import io.hadron.storage.journal.PayloadFile;
import io.hadron.storage.journal.PayloadPointer;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.RocksDBException;

/**
 * Replaces finished payload files with copies that have only the live batches, at their old places,
 * and zeros between them. A file is copied once for its frames, which hold small batches and
 * states, and again only after it has lost a batch.
 *
 * <p>A {@link Relocation} cannot do this. It puts the batches among new frames, whose values are
 * soon deleted too.
 */
record PayloadEraser(
        Engine engine,
        StorePaths paths,
        CommitWriter writer,
        FileKeeper keeper,
        DiskSpaceMonitor space) {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final long SYNC_BYTES = 4 << 20;

    /** A file that cannot be copied does not hold up the others, and fails the run at its end. */
    void run(BooleanSupplier stopping) throws RocksDBException, IOException, InterruptedException {
        Files.deleteIfExists(paths.erasureDraft());
        if (!EndOfFile.when(writer, _ -> true)) {
            throw new RocksDBException("the writer has stopped");
        }
        List<PayloadFile> sealed = engine.payloads().sealed();
        engine.checkpoint(); // no replay needs their frames any more
        keeper.dropDeadFiles();
        Map<Long, Long> known = readErased();
        Map<Long, Long> erased = new TreeMap<>();
        IOException failure = null;
        for (PayloadFile file : sealed) {
            long bytes = known.getOrDefault(file.number(), -1L);
            try {
                bytes = stopping.getAsBoolean() ? bytes : erase(file, bytes);
            } catch (IOException | RocksDBException e) {
                Files.deleteIfExists(paths.erasureDraft());
                if (engine.payloads().has(file)) {
                    failure = new IOException("payload file " + file.number() + ": " + e, e);
                }
            }
            erased.put(file.number(), bytes);
        }
        writeErased(erased);
        if (failure != null) {
            throw failure;
        }
    }

    /**
     * Returns the live bytes of the file, which only ever fall.
     *
     * @param erasedAt its live bytes when it was last copied
     */
    private long erase(PayloadFile file, long erasedAt) throws RocksDBException, IOException {
        List<PayloadPointer> live = keeper.liveBatches(file);
        long bytes = live.stream().mapToLong(PayloadPointer::size).sum();
        if (bytes == erasedAt || !engine.payloads().has(file)) {
            return bytes;
        }
        if (space.freeBytes() < 2 * file.end()) {
            throw new IOException("the disk has no room for the copy of a payload file");
        }
        try (Copy copy = new Copy(engine.payloads().path(file.number()), paths.erasureDraft())) {
            for (PayloadPointer batch : live) {
                copy.until(batch.position(), false);
                copy.until(batch.position() + batch.size(), true);
            }
            copy.until(file.end(), false);
            copy.sync();
        }
        writer.commitLog().sync(); // a power cut must not bring a deleted batch back
        keeper.replace(file, paths.erasureDraft());
        return bytes;
    }

    private Map<Long, Long> readErased() throws IOException {
        Map<Long, Long> erased = new TreeMap<>();
        if (Files.exists(paths.erased())) {
            ByteBuffer pairs = ByteBuffer.wrap(Files.readAllBytes(paths.erased()));
            while (pairs.remaining() >= 2 * Long.BYTES) {
                erased.put(pairs.getLong(), pairs.getLong());
            }
        }
        return erased;
    }

    private void writeErased(Map<Long, Long> erased) throws IOException {
        ByteBuffer pairs = ByteBuffer.allocate(erased.size() * 2 * Long.BYTES);
        erased.forEach((file, bytes) -> pairs.putLong(file).putLong(bytes));
        DurableFile.replace(paths.erased(), pairs.array());
    }

    /** Syncs in small steps, and leaves the disk to the commits for half of the time. */
    private static final class Copy implements AutoCloseable {
        private final byte[] part = new byte[BUFFER_BYTES];
        private final DataInputStream in;
        private final FileOutputStream target;
        private final OutputStream out;
        private long at;
        private long synced;

        Copy(Path from, Path to) throws IOException {
            FileInputStream source = new FileInputStream(from.toFile());
            in = new DataInputStream(new BufferedInputStream(source, BUFFER_BYTES));
            try {
                target = new FileOutputStream(to.toFile());
            } catch (IOException e) {
                source.close();
                throw e;
            }
            out = new BufferedOutputStream(target, BUFFER_BYTES);
        }

        void until(long end, boolean live) throws IOException {
            while (at < end) {
                int count = (int) Math.min(part.length, end - at);
                in.readFully(part, 0, count);
                if (!live) {
                    Arrays.fill(part, 0, count, (byte) 0);
                }
                out.write(part, 0, count);
                at += count;
                if (at - synced >= SYNC_BYTES) {
                    long start = System.nanoTime();
                    sync();
                    LockSupport.parkNanos(System.nanoTime() - start);
                }
            }
        }

        void sync() throws IOException {
            out.flush();
            target.getFD().sync();
            synced = at;
        }

        @Override
        public void close() throws IOException {
            try (in) {
                out.close();
            }
        }
    }
}
