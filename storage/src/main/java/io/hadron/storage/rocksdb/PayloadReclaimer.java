package io.hadron.storage.rocksdb;

import io.hadron.storage.BatchFrame;
import io.hadron.storage.journal.PayloadFile;
import io.hadron.storage.journal.PayloadPointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes payload files without live batches, and moves the last live batches out of files that are
 * mostly dead. A batch is live if its log still contains it. Runs on the thread of the {@link
 * FileKeeper}.
 */
final class PayloadReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(PayloadReclaimer.class);

    /** Target size of the batches that are moved in one commit. */
    private static final long STEP_BYTES = 1 << 20;

    /** Batches are moved only while the dead share of all payload files exceeds this. */
    private static final double DEAD_SHARE = 0.2;

    /** Files with a larger live share keep their batches. */
    private static final double MOST_WANTED = 0.5;

    /** More dead files are deleted at full speed, so that the deletions keep up with any writer. */
    private static final int MOST_SLOW_DELETIONS = 8;

    private final Engine engine;
    private final PayloadFiles files;
    private final LogTable logs;
    private final CommitWriter writer;
    private final IntSupplier wantedSpares;

    /**
     * For each file, a row that was live at the last check. While it stays live, the other rows
     * need not be read.
     */
    private final Map<Long, PayloadRow> witnesses = new HashMap<>();

    /** Files with damaged batches. They are kept; replication finds and repairs the damage. */
    private final Set<Long> spoiled = new HashSet<>();

    PayloadReclaimer(Engine engine, LogTable logs, CommitWriter writer, IntSupplier wantedSpares) {
        this.engine = engine;
        this.files = engine.payloads();
        this.logs = logs;
        this.writer = writer;
        this.wantedSpares = wantedSpares;
    }

    /** Deletes the files without live batches. */
    void drop() throws RocksDBException, IOException, InterruptedException {
        engine.backlog().apply(); // replacements lower rows
        List<PayloadFile> dead = new ArrayList<>();
        for (PayloadFile file : files.sealed()) {
            PayloadRow witness = witnesses.get(file.number());
            if (witness != null && isStillWanted(witness)) {
                continue;
            }
            List<PayloadRow> wanted = wanted(file);
            if (wanted.isEmpty()) {
                dead.add(file);
            } else {
                witnesses.put(file.number(), wanted.getLast());
            }
        }
        if (!dead.isEmpty()) {
            drop(dead);
        }
    }

    private boolean isStillWanted(PayloadRow witness) throws RocksDBException {
        StoredLog log = logs.get(witness.group());
        PayloadRow now =
                log != null && log.rowsLowered
                        ? files.table().get(witness.file(), witness.group())
                        : witness;
        return now != null && now.isWanted(logs);
    }

    private void drop(List<PayloadFile> dead)
            throws RocksDBException, IOException, InterruptedException {
        InternalWrite deletion = PayloadTable.deletion(dead);
        writer.submit(deletion);
        if (!deletion.await()) {
            return;
        }
        // After this, no crash brings back a row of these files or needs one of their frames.
        engine.checkpoint();
        for (PayloadFile file : dead) {
            files.drop(
                    file,
                    files.spares().count() < wantedSpares.getAsInt(),
                    dead.size() > MOST_SLOW_DELETIONS);
            witnesses.remove(file.number());
            spoiled.remove(file.number());
        }
    }

    private List<PayloadRow> wanted(PayloadFile file) throws RocksDBException {
        List<PayloadRow> wanted = new ArrayList<>();
        files.table()
                .forEach(
                        file.number(),
                        row -> {
                            if (row.isWanted(logs)) {
                                wanted.add(row);
                            }
                        });
        return wanted;
    }

    private record Candidate(PayloadFile file, long wantedBytes) {
        double wantedShare() {
            return file.end() == 0 ? 0 : (double) wantedBytes / file.end();
        }
    }

    /**
     * Moves the live batches out of files that are mostly dead, while the dead share of all files
     * is large.
     *
     * @param least smaller amounts of dead data are ignored, in bytes
     */
    void empty(long least, BooleanSupplier stopping)
            throws RocksDBException, IOException, InterruptedException {
        long all = 0;
        long dead = 0;
        List<Candidate> candidates = new ArrayList<>();
        for (PayloadFile file : files.sealed()) {
            long bytes = 0;
            for (PayloadRow row : wanted(file)) {
                bytes += row.wantedBytes(logs);
            }
            all += file.end();
            dead += file.end() - bytes;
            Candidate candidate = new Candidate(file, bytes);
            if (candidate.wantedShare() <= MOST_WANTED && !spoiled.contains(file.number())) {
                candidates.add(candidate);
            }
        }
        candidates.sort(Comparator.comparingDouble(Candidate::wantedShare));
        boolean apart = false;
        for (Candidate candidate : candidates) {
            if (stopping.getAsBoolean() || dead <= Math.max(least, (long) (all * DEAD_SHARE))) {
                break;
            }
            if (!apart && candidate.wantedBytes() >= STEP_BYTES) {
                // Among the frames of small commits, the batches would have to move again and
                // again.
                apart = EndOfFile.when(writer, file -> file.isMostlyDead(0));
            }
            if (!files.has(candidate.file()) || empty(candidate.file(), stopping)) {
                all -= candidate.file().end();
                dead -= candidate.file().end() - candidate.wantedBytes();
            }
            drop(); // dead files must not wait for the end of a long relocation
        }
        if (apart) {
            EndOfFile.when(writer, _ -> true);
        }
    }

    /**
     * Moves the live batches out of a file, and deletes the file. Returns false if live batches
     * remain in it.
     */
    private boolean empty(PayloadFile file, BooleanSupplier stopping)
            throws RocksDBException, IOException, InterruptedException {
        for (PayloadRow row : wanted(file)) {
            List<Relocation.MovedBatch> step = new ArrayList<>();
            long bytes = 0;
            for (Place place : places(row)) {
                if (stopping.getAsBoolean()) {
                    return false;
                }
                Relocation.MovedBatch batch = read(row.group(), place);
                if (batch == null) {
                    spoiled.add(file.number());
                    return false;
                }
                step.add(batch);
                bytes += place.pointer().size();
                if (bytes >= STEP_BYTES) {
                    relocate(step);
                    step = new ArrayList<>();
                    bytes = 0;
                }
            }
            relocate(step);
        }
        for (PayloadRow row : wanted(file)) {
            if (!places(row).isEmpty()) {
                return false;
            }
        }
        drop(List.of(file));
        return true;
    }

    private void relocate(List<Relocation.MovedBatch> batches) throws InterruptedException {
        if (!batches.isEmpty()) {
            Relocation relocation = new Relocation(batches);
            writer.submit(relocation);
            relocation.await();
        }
    }

    /** The places of the file's live batches, in their order. Any thread. */
    List<Place> liveBatches(PayloadFile file) throws RocksDBException {
        List<Place> live = new ArrayList<>();
        for (PayloadRow row : wanted(file)) {
            live.addAll(places(row));
        }
        live.sort(Comparator.comparingLong(place -> place.pointer().position()));
        return live;
    }

    /** The place of a batch that is still in the file. */
    record Place(byte[] key, PayloadPointer pointer, ByteBuffer head) {}

    private List<Place> places(PayloadRow row) throws RocksDBException {
        List<Place> places = new ArrayList<>();
        StoredLog log = logs.get(row.group());
        long from = log == null ? Long.MAX_VALUE : Math.max(log.bounds().lowMark(), row.first());
        if (from > row.last()) {
            return places;
        }
        try (LogCursor cursor = LogCursor.ofPositions(engine, row.group(), from, row.last() + 1)) {
            for (boolean found = cursor.seek(from); found; found = cursor.next()) {
                PayloadPointer pointer = cursor.pointer();
                if (pointer != null && pointer.file() == row.file()) {
                    ByteBuffer head = ByteBuffer.allocate(PayloadPointer.HEAD_BYTES);
                    places.add(
                            new Place(
                                    cursor.key(),
                                    pointer,
                                    head.put(cursor.head().duplicate()).flip()));
                }
            }
        }
        return places;
    }

    /** Reads a batch, or returns null if it is damaged or unreadable. */
    private Relocation.@Nullable MovedBatch read(long group, Place place) {
        PayloadPointer at = place.pointer();
        ByteBuffer payload = ByteBuffer.allocate(at.size());
        try {
            files.readOnce(at, payload);
        } catch (IOException e) {
            LOG.error("cannot read a batch of control group {}: it stays at {}", group, at, e);
            return null;
        }
        if (!payload.slice(0, PayloadPointer.HEAD_BYTES).equals(place.head())
                || !BatchFrame.crcFits(payload, 0, payload.capacity(), new CRC32C())) {
            LOG.error("a batch of control group {} is damaged: it stays at {}", group, at);
            return null;
        }
        return new Relocation.MovedBatch(group, place.key(), place.pointer(), payload);
    }
}
