package io.hadron.storage.rocksdb;

import io.hadron.storage.BatchFrame;
import io.hadron.storage.StorageLimits;
import io.hadron.storage.StoreOp;
import io.hadron.storage.StoreWrite;
import io.hadron.storage.WriteRefusal;
import io.hadron.storage.WriteRefusal.Reason;
import io.hadron.storage.journal.PayloadPointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Combines writes into the changes of one commit, and updates the fields of their logs. A write
 * that breaks a rule is removed again as a whole. Writer thread only.
 */
final class BatchAssembler implements AutoCloseable {

    private final Engine engine;
    private final LogTable logs;
    private final PayloadWriter payloads;
    private final StorageLimits limits;

    private final ByteBuffer key = ByteBuffer.allocate(Keys.LOG_KEY_BYTES);
    private final ByteBuffer scratch = ByteBuffer.allocate(PayloadPointer.BYTES);
    private final List<StoredLog> touchedByWrite = new ArrayList<>();
    private final List<StoredLog> touched = new ArrayList<>();
    private final List<StoredLog> appended = new ArrayList<>();
    private final List<StoredLog> dropped = new ArrayList<>();
    private final List<Reclaimer.StateRange> deletedStates = new ArrayList<>();
    private final Changes changes = new Changes();
    private long writeNumber;
    private long commitNumber;
    private long bytes;
    private long pointedBytes;

    /** Batches of at least this size go to payload files. */
    private int pointFrom = Integer.MAX_VALUE;

    /**
     * Creates an assembler.
     *
     * @param payloads writes the batches that the database only points to
     */
    BatchAssembler(Engine engine, LogTable logs, PayloadWriter payloads, StorageLimits limits) {
        this.engine = engine;
        this.logs = logs;
        this.payloads = payloads;
        this.limits = limits;
    }

    Changes changes() {
        return changes;
    }

    PayloadWriter payloads() {
        return payloads;
    }

    /** The payload of the batch so far. */
    long bytes() {
        return bytes;
    }

    /** The part of the payload that is stored in the database itself. */
    long storedBytes() {
        return bytes - pointedBytes;
    }

    /** Sends batches of at least this size to payload files, until {@link #clear}. */
    void point(int batchBytes) {
        pointFrom = batchBytes;
    }

    /** The logs that the batch changes. */
    List<StoredLog> touched() {
        return touched;
    }

    /**
     * Whether the batch must be committed before a write is added. A truncation reads the database,
     * which must then contain all earlier changes of the log.
     */
    boolean needsCommitBefore(StoreWrite write) {
        if (startsCommit(write)) {
            return true;
        }
        for (StoreOp op : write.ops()) {
            if (op instanceof StoreOp.TruncateSuffix cut) {
                StoredLog log = logs.get(cut.group());
                if (log != null && touched.contains(log)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether nothing may precede the write in its commit, not even internal work. */
    static boolean startsCommit(StoreWrite write) {
        return write.ops().getFirst().standsAlone();
    }

    /**
     * Adds a write.
     *
     * @return the broken rule if the write was refused and had no effect, or null
     */
    @Nullable WriteRefusal add(StoreWrite write) throws RocksDBException, IOException {
        writeNumber++;
        touchedByWrite.clear();
        appended.clear();
        long bytesBefore = bytes;
        long pointedBefore = pointedBytes;
        int placedBefore = payloads.batches().size();
        int sizeBefore = changes.size();
        WriteRefusal refusal = null;
        for (int i = 0; i < write.ops().size() && refusal == null; i++) {
            refusal = add(write.ops().get(i));
        }
        if (refusal != null) {
            changes.takeBack(sizeBefore);
            touchedByWrite.forEach(StoredLog::restore);
            bytes = bytesBefore;
            pointedBytes = pointedBefore;
            payloads.takeBack(placedBefore);
            return refusal;
        }

        for (StoredLog log : touchedByWrite) {
            if (log.touch(commitNumber)) {
                touched.add(log);
            }
        }
        return null;
    }

    private @Nullable WriteRefusal add(StoreOp op) throws RocksDBException, IOException {
        return switch (op) {
            case StoreOp.Append append -> append(append);
            case StoreOp.PutState put -> putState(put);
            case StoreOp.DeleteState delete -> {
                changes.delete(Changes.STATE, Keys.state(delete.group(), delete.key()));
                yield null;
            }
            case StoreOp.DeleteStateRange range -> {
                deleteStates(
                        Keys.state(range.group(), range.from()),
                        Keys.state(range.group(), range.to()));
                yield null;
            }
            case StoreOp.ClearState clear -> {
                deleteStates(Keys.group(clear.group()), Keys.group(clear.group() + 1));
                yield null;
            }
            case StoreOp.TrimPrefix trim -> trim(trim);
            case StoreOp.TruncateSuffix cut -> truncate(cut);
            case StoreOp.DropLog drop -> drop(drop);
            case StoreOp.Replace replace -> replace(replace);
            case StoreOp.SetSize size -> {
                Replacement.setSize(engine, work(size.group()), size, changes);
                yield null;
            }
        };
    }

    private @Nullable WriteRefusal append(StoreOp.Append op) throws IOException {
        ByteBuffer payload = op.batch();
        int size = payload.remaining();
        StoredLog log = work(op.group());
        if (op.baseOffset() != log.end) {
            return refuse(
                    Reason.NOT_CONTIGUOUS,
                    op,
                    "append at " + op.baseOffset() + ", log ends at " + log.end);
        }
        if (size > limits.maxBatch()) {
            return refuse(
                    Reason.TOO_LARGE,
                    op,
                    "batch of " + size + " bytes, limit " + limits.maxBatch());
        }
        String problem =
                BatchFrame.headerProblem(
                        payload, payload.position(), size, op.baseOffset(), op.lastOffset());
        if (problem != null) {
            return refuse(Reason.BAD_BATCH, op, problem);
        }
        log.end = op.lastOffset() + 1;
        log.endPosition += size;
        log.maxTimestampMs =
                Math.max(
                        log.maxTimestampMs, BatchFrame.maxTimestampMs(payload, payload.position()));
        key.clear();
        key.putLong(op.group())
                .putLong(op.lastOffset())
                .putLong(log.endPosition)
                .putLong(log.maxTimestampMs)
                .flip();
        putBatch(op.group(), payload);
        appended.add(log);
        return null;
    }

    private @Nullable WriteRefusal replace(StoreOp.Replace op)
            throws RocksDBException, IOException {
        Replacement replacement = new Replacement(engine, work(op.group()), op);
        WriteRefusal refusal = replacement.prepare(limits);
        if (refusal == null) {
            replacement.write(
                    changes,
                    payloads,
                    (reused, payload) -> {
                        key.clear().put(reused).flip();
                        putBatch(op.group(), payload);
                    });
        }
        return refusal;
    }

    /** Stores a batch, or a pointer to it, under {@link #key}. */
    private void putBatch(long group, ByteBuffer payload) throws IOException {
        int size = payload.remaining();
        if (size >= pointFrom) {
            long base = BatchFrame.baseOffset(payload, payload.position());
            long last = BatchFrame.lastOffset(payload, payload.position());
            putPointer(payloads.append(group, base, last, payload), payload);
            pointedBytes += size;
        } else {
            changes.put(Changes.LOG, key.array(), payload);
        }
        bytes += size;
    }

    private void putPointer(PayloadPointer pointer, ByteBuffer payload) {
        pointer.write(scratch, payload);
        changes.put(Changes.LOG, key.array(), scratch);
    }

    /**
     * Writes batches to the present payload file if they are still at their old place. Skips
     * batches that were deleted or moved. Must precede the writes of the commit, so that their
     * deletions apply to the moved batches too.
     */
    void add(Relocation relocation) throws RocksDBException, IOException {
        for (Relocation.MovedBatch moved : relocation.batches()) {
            if (logs.get(moved.group()) != null && isThere(moved)) {
                ByteBuffer payload = moved.payload();
                long base = BatchFrame.baseOffset(payload, 0);
                key.clear().put(moved.key()).flip();
                putPointer(payloads.append(moved.group(), base, moved.last(), payload), payload);
            }
        }
    }

    /**
     * Deletes the batches of a log below its low mark. Never deletes an empty range: the database
     * counts that as a change, but forgets the number of the change when it is closed.
     */
    void deleteTrimmed(long group) {
        StoredLog log = logs.get(group);
        if (log != null && log.lowMark > 0) {
            changes.deleteRange(
                    Changes.LOG, Keys.logSeek(group, 0), Keys.logSeek(group, log.lowMark));
        }
    }

    private boolean isThere(Relocation.MovedBatch moved) throws RocksDBException {
        engine.backlog().catchUpLog(moved.group());
        byte[] value = engine.db().get(engine.log(), moved.key());
        if (value == null) {
            return false;
        }
        return PayloadPointer.is(value.length, value[0])
                ? PayloadPointer.read(ByteBuffer.wrap(value), 0).equals(moved.from())
                : ByteBuffer.wrap(value).equals(moved.payload()) && moved.from() == null;
    }

    private void deleteStates(byte[] from, byte[] to) {
        changes.deleteRange(Changes.STATE, from, to);
        deletedStates.add(new Reclaimer.StateRange(from, to));
    }

    private @Nullable WriteRefusal putState(StoreOp.PutState op) {
        if (op.key().length > limits.maxStateKey() || op.value().length > limits.maxStateValue()) {
            return refuse(
                    Reason.TOO_LARGE,
                    op,
                    "state of " + op.key().length + " + " + op.value().length + " bytes");
        }
        changes.put(Changes.STATE, Keys.state(op.group(), op.key()), op.value());
        bytes += op.key().length + op.value().length;
        return null;
    }

    private @Nullable WriteRefusal trim(StoreOp.TrimPrefix op) {
        StoredLog log = work(op.group());
        if (op.newLowMark() <= log.lowMark) {
            return null;
        }
        if (op.newLowMark() >= log.end) {
            log.emptyAt(op.newLowMark());
            log.lowMoved = false;
        } else {
            log.lowMark = op.newLowMark();
            log.lowMoved = true;
        }
        changes.put(Changes.META, Keys.group(op.group()), log.row());
        return null;
    }

    private @Nullable WriteRefusal truncate(StoreOp.TruncateSuffix op) throws RocksDBException {
        StoredLog log = work(op.group());
        if (appended.contains(log)) {
            return refuse(Reason.BAD_CUT, op, "a truncation after an append in one write");
        }
        return Truncation.add(engine, log, op, changes);
    }

    private @Nullable WriteRefusal drop(StoreOp.DropLog op) {
        StoredLog log = work(op.group());
        byte[] from = Keys.group(op.group());
        byte[] to = Keys.group(op.group() + 1);
        changes.deleteRange(Changes.LOG, from, to);
        deleteStates(from, to);
        changes.delete(Changes.META, from);
        log.removedBytes += log.endPosition - log.deletedPosition;
        log.emptyAt(0);
        log.lowMoved = false;
        log.maxTimestampMs = Long.MIN_VALUE;
        log.deletedPosition = log.lowPosition;
        log.registered = false;
        dropped.add(log);
        return null;
    }

    /**
     * The log of an operation. Saves its fields for a possible undo, and registers a new log in the
     * database.
     */
    private StoredLog work(long group) {
        StoredLog log = logs.getOrCreate(group);
        if (log.save(writeNumber)) {
            touchedByWrite.add(log);
        }
        if (!log.registered) {
            log.registered = true;
            changes.put(Changes.META, Keys.group(group), Keys.group(log.lowMark));
        }
        return log;
    }

    private static WriteRefusal refuse(Reason reason, StoreOp op, String detail) {
        return new WriteRefusal(reason, op.group(), detail);
    }

    /** Prepares the next commit. */
    void clear() {
        commitNumber++;
        touched.clear();
        dropped.clear();
        deletedStates.clear();
        changes.clear();
        payloads.takeBack(0);
        bytes = 0;
        pointedBytes = 0;
        pointFrom = Integer.MAX_VALUE;
    }

    /** The deleted ranges of states. Those of a refused write only bring a compaction forward. */
    List<Reclaimer.StateRange> deletedStates() {
        return deletedStates;
    }

    /** The logs that the batch deletes for good. */
    List<StoredLog> dropped() {
        return dropped;
    }

    @Override
    public void close() {
        changes.close();
    }
}
