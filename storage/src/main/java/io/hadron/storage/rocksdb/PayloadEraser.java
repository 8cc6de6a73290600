package io.hadron.storage.rocksdb;

import io.hadron.storage.files.DiskSpaceMonitor;
import io.hadron.storage.files.StorePaths;
import io.hadron.storage.journal.JournalFrame;
import io.hadron.storage.journal.JournalReader;
import io.hadron.storage.journal.PayloadFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.RocksDBException;

/**
 * Replaces each finished payload file that holds a deleted value, as a large batch or in a frame's
 * changes. The copy has only the live batches, at their old places, and holes between them.
 *
 * <p>A {@link Relocation} cannot do this. It puts the batches among new frames, whose values are
 * soon deleted too.
 */
record PayloadEraser(
        Engine engine,
        StorePaths paths,
        CommitWriter writer,
        FileKeeper keeper,
        DiskSpaceMonitor space,
        ErasureNotes notes) {
    private static final long SYNC_BYTES = 4 << 20;

    /** A file that cannot be copied does not hold up the others, and fails the run at its end. */
    void run(BooleanSupplier stopping) throws RocksDBException, IOException, InterruptedException {
        Files.deleteIfExists(paths.erasureDraft());
        if (stopping.getAsBoolean() || !EndOfFile.when(writer, _ -> true)) {
            throw new RocksDBException("the writer has stopped");
        }
        PayloadFiles files = engine.payloads();
        List<PayloadFile> sealed = files.sealed();
        engine.checkpoint(); // no replay needs their frames any more
        keeper.dropDeadFiles();
        IOException failure = null;
        for (PayloadFile file : sealed) {
            files.keepFromReuse(file.number());
            try {
                if (!stopping.getAsBoolean() && files.has(file)) {
                    erase(file);
                }
            } catch (IOException | RocksDBException e) {
                Files.deleteIfExists(paths.erasureDraft());
                if (files.has(file)) {
                    failure = new IOException("payload file " + file.number() + ": " + e, e);
                }
            } finally {
                files.keepFromReuse(0);
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void erase(PayloadFile file) throws RocksDBException, IOException {
        Path path = engine.payloads().path(file.number());
        FileNotes before = notes.of(path, () -> scan(file));
        boolean deleted = notes.hasDeleted(before);
        if (!deleted && !notes.mayHaveReplaced(before)) {
            return;
        }
        List<PayloadReclaimer.Place> live = keeper.liveBatches(file);
        FileNotes after = new FileNotes();
        live.forEach(batch -> after.addBatch(ByteBuffer.wrap(batch.key())));
        after.copiedBytes = live.stream().mapToLong(batch -> batch.pointer().size()).sum();
        if (!deleted && after.copiedBytes == before.copiedBytes) {
            return;
        }
        space.requireRoom(file.end());
        copy(file, live);
        CommitLog commits = writer.commitLog();
        if (commits.written() > commits.synced()) {
            commits.sync(); // a power cut must not bring back a batch that the copy lacks
        }
        keeper.replace(file, paths.erasureDraft());
        notes.save(path, after);
    }

    /** After a restart, a file ends with the block of its last batch, within a frame. */
    private FileNotes scan(PayloadFile file) throws RocksDBException, IOException {
        FileNotes found = new FileNotes();
        engine.payloads()
                .table()
                .forEach(file.number(), row -> found.addBatch(row.group(), row.first()));
        long end = 0;
        try (JournalReader reader = new JournalReader(paths.payloads())) {
            JournalFrame first = reader.first(file.number());
            JournalReader.Commit commit =
                    first != null && first.at().file() == file.number()
                            ? reader.nextEvenIfCut(first.at())
                            : null;
            while (commit != null) {
                Changes.forEachKey(commit.changes(), found::addChange);
                JournalFrame frame = commit.frame();
                end = frame.end();
                commit = frame.last() ? null : reader.nextEvenIfCut(frame.after());
            }
        }
        if (end < file.end()) {
            found.addUnknown(); // the file is damaged, or older than the journal
        }
        return found;
    }

    /** Syncs in small steps, and leaves the disk to the commits for half of the time. */
    private void copy(PayloadFile file, List<PayloadReclaimer.Place> live) throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(paths.erasureDraft().toFile(), "rw")) {
            out.setLength(file.end());
            long unsynced = 0;
            long start = System.nanoTime();
            for (PayloadReclaimer.Place place : live) {
                byte[] batch = new byte[place.pointer().size()];
                engine.payloads().readOnce(place.pointer(), ByteBuffer.wrap(batch));
                out.seek(place.pointer().position());
                out.write(batch);
                unsynced += batch.length;
                if (unsynced >= SYNC_BYTES) {
                    out.getChannel().force(false);
                    LockSupport.parkNanos(System.nanoTime() - start);
                    unsynced = 0;
                    start = System.nanoTime();
                }
            }
            out.getChannel().force(true);
        }
    }
}
