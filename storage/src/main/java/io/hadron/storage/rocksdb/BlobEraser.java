package io.hadron.storage.rocksdb;

import io.hadron.storage.files.DiskSpaceMonitor;
import io.hadron.storage.journal.PayloadPointer;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Empties the blob files that hold deleted batches: their live batches move to payload files, and
 * RocksDB then deletes them. RocksDB's own collection rewrites a blob file only together with all
 * older ones, so each run would copy them all.
 */
final class BlobEraser {
    /** The Java API has no other list of blob files than the property {@code sstables}. */
    private static final Pattern WITH_GARBAGE =
            Pattern.compile("blob_file_number: (\\d+) .* garbage_blob_count: [1-9]");

    // The layout of a blob file, from RocksDB's blob_log_format.h. Its numbers are little-endian.
    private static final int FILE_HEADER_BYTES = 30;
    private static final int RECORD_HEADER_BYTES = 32;
    private static final int FOOTER_BYTES = 32;

    /** The writer reads each batch of a step again, while commits wait. */
    private static final long STEP_BYTES = 256 << 10;

    /** Moved batches are on the disk twice until a compaction, which follows after this size. */
    private static final long ROUND_BYTES = 1 << 30;

    private final TableEraser tables;
    private final Engine engine;
    private final Path dir;

    /** The offsets of the emptied files, by log, since the last compaction. */
    private final Map<Long, LongSummaryStatistics> offsets = new TreeMap<>();

    private long movedBytes;

    BlobEraser(TableEraser tables, Path dir) {
        this.tables = tables;
        this.engine = tables.engine();
        this.dir = dir;
    }

    /** Must follow the {@link TableEraser}, since only compactions count garbage. */
    void run() throws RocksDBException, IOException, InterruptedException {
        List<Path> emptied = new ArrayList<>();
        IOException failure = null;
        for (Path file : filesWithGarbage()) {
            try {
                if (!tables.reclaimer().isStopping() && hasDeleted(file)) {
                    emptied.add(file);
                    empty(file);
                }
            } catch (NoSuchFileException _) {
                // The file's last batch was deleted meanwhile.
            } catch (IOException e) {
                failure = new IOException(file + ": " + e, e);
            }
        }
        compact();
        if (failure != null) {
            throw failure;
        }
        emptied.retainAll(new HashSet<>(filesWithGarbage()));
        if (!emptied.isEmpty()) {
            throw new IOException("a batch cannot be moved out of " + emptied.getFirst());
        }
    }

    private List<Path> filesWithGarbage() throws RocksDBException {
        return WITH_GARBAGE
                .matcher(engine.db().getProperty(engine.log(), "rocksdb.sstables"))
                .results()
                .map(found -> Long.parseLong(found.group(1)))
                .map(number -> dir.resolve(String.format(Locale.ROOT, "%06d.blob", number)))
                .toList();
    }

    private boolean hasDeleted(Path file) throws RocksDBException, IOException {
        ErasureNotes notes = tables.notes();
        FileNotes found =
                notes.of(
                        file,
                        () -> {
                            FileNotes scanned = new FileNotes();
                            keys(file).forEach(key -> scanned.addBatch(ByteBuffer.wrap(key)));
                            return scanned;
                        });
        return notes.hasDeleted(found) || notes.mayHaveReplaced(found);
    }

    private static List<byte[]> keys(Path file) throws IOException {
        List<byte[]> keys = new ArrayList<>();
        long end = Files.size(file) - FOOTER_BYTES;
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            in.skipNBytes(FILE_HEADER_BYTES);
            for (long at = FILE_HEADER_BYTES; at < end; ) {
                long keyBytes = Long.reverseBytes(in.readLong());
                long valueBytes = Long.reverseBytes(in.readLong());
                if (keyBytes != Keys.LOG_KEY_BYTES || valueBytes < 0 || valueBytes > end - at) {
                    throw new IOException("the blob at byte " + at + " is damaged");
                }
                in.skipNBytes(RECORD_HEADER_BYTES - 2L * Long.BYTES);
                byte[] key = new byte[Keys.LOG_KEY_BYTES];
                in.readFully(key);
                in.skipNBytes(valueBytes);
                keys.add(key);
                at += RECORD_HEADER_BYTES + keyBytes + valueBytes;
            }
        }
        return keys;
    }

    /** Leaves the writer to the commits for half of the time. */
    private void empty(Path file) throws RocksDBException, IOException, InterruptedException {
        DiskSpaceMonitor space = tables.space();
        long size = Files.size(file);
        if (movedBytes >= ROUND_BYTES || !space.hasRoom(size + TableEraser.ROOM_BYTES)) {
            compact();
        }
        space.requireRoom(size);
        List<Relocation.MovedBatch> step = new ArrayList<>();
        long stepFrom = movedBytes;
        for (byte[] key : keys(file)) {
            long group = ByteBuffer.wrap(key).getLong(0);
            byte[] batch = tables.reclaimer().isStopping() ? null : read(key);
            if (batch != null) {
                step.add(new Relocation.MovedBatch(group, key, null, ByteBuffer.wrap(batch)));
                movedBytes += batch.length;
            }
            offsets.computeIfAbsent(group, _ -> new LongSummaryStatistics())
                    .accept(ByteBuffer.wrap(key).getLong(Keys.GROUP_BYTES));
            if (movedBytes - stepFrom >= STEP_BYTES) {
                long start = System.nanoTime();
                tables.commit(new Relocation(step));
                LockSupport.parkNanos(System.nanoTime() - start);
                step = new ArrayList<>();
                stepFrom = movedBytes;
            }
        }
        tables.commit(new Relocation(step));
    }

    /** Returns null for a batch that is deleted, moved or damaged. */
    private byte @Nullable [] read(byte[] key) {
        try {
            byte[] value = engine.db().get(engine.log(), key);
            return value == null || PayloadPointer.is(value.length, value[0]) ? null : value;
        } catch (RocksDBException _) {
            return null; // the file then stays, and the run fails at its end
        }
    }

    /** Lets the new pointers replace the references to the blobs. */
    private void compact() throws RocksDBException, IOException {
        if (offsets.isEmpty()) {
            return;
        }
        List<TableEraser.KeyRange> ranges = new ArrayList<>();
        offsets.forEach((group, moved) ->
                ranges.add(
                        new TableEraser.KeyRange(
                                Keys.logSeek(group, moved.getMin()),
                                Keys.logSeek(group, moved.getMax() + 1))));
        engine.flushMemtables();
        tables.compact(engine.log(), ranges);
        offsets.clear();
        movedBytes = 0;
    }
}
