package io.hadron.storage.rocksdb;

import io.hadron.storage.DurableFile;
import io.hadron.storage.files.DirectIo;
import io.hadron.storage.files.NativeBuffer;
import io.hadron.storage.journal.GradualFileDeleter;
import io.hadron.storage.journal.JournalPosition;
import io.hadron.storage.journal.OpenPayloadFile;
import io.hadron.storage.journal.PayloadFile;
import io.hadron.storage.journal.PayloadFileReader;
import io.hadron.storage.journal.PayloadPointer;
import io.hadron.storage.journal.PayloadPolicy;
import io.hadron.storage.journal.SparePayloadFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The files with the journal and the large batches, in the order of their creation. A batch is
 * written there once, and the database holds a pointer to it. Any thread.
 *
 * <p>The order of writes is essential: a payload is on the disk before its pointer, and the
 * deletion of a pointer is on the disk before the payload is deleted.
 */
final class PayloadFiles implements AutoCloseable {
    private static final int LEAST_DIRECT = 32 << 10;

    private final Path dir;
    private final PayloadTable table;
    private final PayloadPolicy policy;

    /** Finished files, by number. */
    private final NavigableMap<Long, PayloadFile> sealed = new ConcurrentSkipListMap<>();

    private final AtomicLong sealedBytes = new AtomicLong();

    /** The finished files up to this number have no bytes after their end. */
    private long cutUpTo;

    private volatile @Nullable OpenPayloadFile present;

    /** The file in which a replay would begin; 0 without a journal. */
    private final AtomicLong checkpoint = new AtomicLong();

    private volatile LongConsumer onSealed = _ -> {};
    private final SparePayloadFiles spares;
    private final boolean directWrites;
    private final LongAdder writtenBytes = new LongAdder();
    private final LongAdder syncs = new LongAdder();

    /** The number of the next file. */
    private long nextNumber = 1;

    private final AtomicLong drops = new AtomicLong();
    private volatile long keptFromReuse;

    private final PayloadFileReader cached;
    private final PayloadFileReader direct;

    private PayloadFiles(Path dir, PayloadTable table, PayloadPolicy policy, boolean direct) {
        this.dir = dir;
        this.table = table;
        this.policy = policy;
        this.spares = new SparePayloadFiles(dir);
        this.directWrites = direct;
        this.cached = new PayloadFileReader(dir, false, policy.openFiles());
        this.direct = new PayloadFileReader(dir, direct, policy.openFiles());
    }

    /**
     * Finds the files that the database points to. Changes nothing.
     *
     * @param direct whether the files are written without the page cache
     * @throws RocksDBException if a file is missing or too short, or the database cannot be read
     */
    static PayloadFiles recover(Path dir, PayloadTable table, PayloadPolicy policy, boolean direct)
            throws RocksDBException, IOException {
        PayloadFiles found = new PayloadFiles(dir, table, policy, direct);
        found.findFrom(0);
        for (Path path : PayloadFile.list(dir)) {
            found.numberAfter(PayloadFile.number(path));
        }
        return found;
    }

    /** Finds the files from a number on in the database. Only before the first write. */
    void findFrom(long first) throws RocksDBException, IOException {
        Map<Long, PayloadFile> files = new TreeMap<>();
        table.forEachFrom(
                first,
                row ->
                        files.merge(
                                row.file(),
                                new PayloadFile(row.file(), row.end()),
                                (a, b) -> a.end() >= b.end() ? a : b));
        for (PayloadFile file : files.values()) {
            Path path = PayloadFile.path(dir, file.number());
            long size = Files.exists(path) ? Files.size(path) : -1;
            if (size < file.end()) {
                throw new RocksDBException(
                        size < 0
                                ? "the payload file " + path + " is missing"
                                : "the payload file "
                                        + path
                                        + " has "
                                        + size
                                        + " bytes instead of "
                                        + file.end());
            }
        }
        sealed.putAll(files);
        sealedBytes.set(sealed.values().stream().mapToLong(PayloadFile::end).sum());
    }

    /** Gives new files higher numbers than this one. */
    void numberAfter(long used) {
        nextNumber = Math.max(nextNumber, used + 1);
    }

    /** Deletes the files that an earlier process has left. Must run before the first write. */
    void deleteOrphans() throws IOException {
        for (Path path : orphans()) {
            Files.delete(path);
        }
    }

    /**
     * The files that neither a pointer nor the journal needs. Valid only before the first write.
     */
    List<Path> orphans() throws IOException {
        return PayloadFile.list(dir).stream()
                .filter(path -> !sealed.containsKey(PayloadFile.number(path)))
                .filter(path -> PayloadFile.number(path) != checkpoint.get())
                .toList();
    }

    /**
     * Makes the next file, durably, and returns its number.
     *
     * @param reuse whether it may be a spare file
     */
    long create(boolean reuse) throws IOException {
        if (present == null) {
            Files.createDirectories(dir);
            // The process that created the directory may have crashed before its sync.
            DurableFile.syncFolder(dir);
        }
        Path path = path(nextNumber);
        if (!reuse || !spares.moveTo(path)) {
            try (FileChannel empty =
                    FileChannel.open(
                            path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                empty.force(true);
            }
        }
        DurableFile.syncFolder(path);
        return nextNumber++;
    }

    OpenPayloadFile openForWrites(long number, NativeBuffer buffer) throws IOException {
        OpenPayloadFile file = new OpenPayloadFile(path(number), directWrites, buffer);
        present = file;
        return file;
    }

    Path path(long number) {
        return PayloadFile.path(dir, number);
    }

    /** Records that a file is finished. The database must have all its rows. */
    void seal(PayloadFile file, long wantedBytes) {
        sealed.put(file.number(), file);
        sealedBytes.addAndGet(file.end());
        onSealed.accept(file.end() - wantedBytes);
    }

    /** Sets the listener that gets the dead bytes of each finished file. */
    void onSealed(LongConsumer listener) {
        onSealed = listener;
    }

    /** All finished files, oldest first. */
    List<PayloadFile> sealed() {
        return new ArrayList<>(sealed.values());
    }

    boolean has(PayloadFile file) {
        return sealed.containsKey(file.number());
    }

    long sealedBytes() {
        return sealedBytes.get();
    }

    /** Records that the tables have all commits before a position. */
    void checkpointed(JournalPosition position) {
        checkpoint.accumulateAndGet(position.file(), Math::max);
    }

    /** The number of finished files that a replay would read. */
    int afterCheckpoint() {
        long first = checkpoint.get();
        return first == 0 ? 0 : sealed.tailMap(first).size();
    }

    /** Removes the zeros and the deleted data after the end of finished files. One thread. */
    void cutTails() {
        for (PayloadFile file : sealed.tailMap(cutUpTo, false).values()) {
            GradualFileDeleter.cut(
                    path(file.number()), Math.ceilDiv(file.end(), DirectIo.BLOCK) * DirectIo.BLOCK);
            cutUpTo = file.number();
        }
    }

    void countWrite(long bytes, boolean synced) {
        writtenBytes.add(bytes);
        syncs.add(synced ? 1 : 0);
    }

    long writtenBytes() {
        return writtenBytes.sum();
    }

    long syncs() {
        return syncs.sum();
    }

    SparePayloadFiles spares() {
        return spares;
    }

    PayloadPolicy policy() {
        return policy;
    }

    PayloadTable table() {
        return table;
    }

    /**
     * The number of deleted and replaced files. If it grows while a read misses a batch, the batch
     * has moved or was deleted, and is not lost.
     */
    long drops() {
        return drops.get();
    }

    /**
     * Frees a file. A checkpoint must have followed the deletion of its rows.
     *
     * @param spare whether the journal can use another spare file
     * @param hurry whether free space matters more than the latency of syncs
     */
    void drop(PayloadFile file, boolean spare, boolean hurry) throws IOException {
        drops.incrementAndGet();
        sealed.remove(file.number());
        sealedBytes.addAndGet(-file.end());
        Path path = path(file.number());
        boolean fits = file.end() >= policy.fileBytes() / 2 && file.end() <= 2 * policy.fileBytes();
        if (spare
                && fits
                && file.number() != keptFromReuse
                && GradualFileDeleter.hasOneName(path)) {
            Path renamed =
                    Files.move(path, spares.path(file.number()), StandardCopyOption.ATOMIC_MOVE);
            // Closing waits for the reads that are under way.
            cached.close(file);
            direct.close(file);
            spares.add(renamed);
            return;
        }
        try (GradualFileDeleter slow = hurry ? null : GradualFileDeleter.prepare(path)) {
            // The name goes first, so that no reader opens the file again.
            Files.deleteIfExists(path);
            cached.close(file);
            direct.close(file);
            if (slow != null) {
                slow.shrink();
            }
        }
    }

    /** Puts a synced copy with all live batches in the place of a file, unless that is freed. */
    void replace(PayloadFile file, Path copy) throws IOException {
        if (!has(file)) {
            Files.delete(copy);
            return;
        }
        drops.incrementAndGet();
        Path path = path(file.number());
        try (GradualFileDeleter slow = GradualFileDeleter.prepare(path)) {
            Files.move(copy, path, StandardCopyOption.ATOMIC_MOVE);
            cached.close(file);
            direct.close(file);
            DurableFile.syncFolder(path); // until then, a power cut may bring the old file back
            if (slow != null) {
                slow.shrink();
            }
        }
    }

    /**
     * Keeps one file from becoming a spare; 0 for none. A read of a file that the journal is
     * overwriting could leave old blocks in the page cache.
     */
    void keepFromReuse(long number) {
        keptFromReuse = number;
    }

    /** Copies a payload to {@code target} at its position, without moving the position. */
    void read(PayloadPointer pointer, ByteBuffer target) throws IOException {
        OpenPayloadFile writing = present;
        // The page cache would read ahead into the blocks that the writer is about to replace.
        boolean overwritten =
                writing != null && writing.number() == pointer.file() && writing.bytesAhead() > 0;
        (overwritten ? direct : cached).read(pointer, target);
    }

    /**
     * Like {@link #read}, for payloads that no other reader will need soon. Reads large payloads of
     * finished files without the page cache. For small payloads the read-ahead of the page cache is
     * faster, and a direct read of the present file would delay its writer.
     */
    void readOnce(PayloadPointer pointer, ByteBuffer target) throws IOException {
        if (pointer.size() >= LEAST_DIRECT && sealed.containsKey(pointer.file())) {
            direct.read(pointer, target);
        } else {
            read(pointer, target);
        }
    }

    @Override
    public void close() throws IOException {
        cached.close();
        direct.close();
    }
}
