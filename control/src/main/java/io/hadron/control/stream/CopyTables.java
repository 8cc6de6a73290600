package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.core.machine.PagedBits;
import io.hadron.core.machine.StateTable;
import io.hadron.core.partition.EmptySpans;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.Fingerprint;
import io.hadron.proto.batch.Origins;
import io.hadron.storage.StoreOp;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The facts that a replica derives from copied batches: the proof of continuity, the source's term
 * starts, and the offsets without a record. They outlive the batches, and a promotion. A state key
 * is "m", the letter of a table, and a number. Shard thread only.
 */
public final class CopyTables {
    private static final byte PREFIX = 'm';
    private static final byte PROOF = 'p';
    private static final byte SPANS = 'e';
    private static final byte STARTS = 's';

    /**
     * A gap up to this width is counted offset by offset, like the rolled-back batch that it may
     * stand for.
     */
    private static final int NARROW = 1_024;

    private record Uncommitted(long from, int records, Continuity proof) {}

    private final ReplicaLog log;
    private final IntentTable intents;
    private final Deque<Uncommitted> uncommitted = new ArrayDeque<>(1);
    private final EmptySpans spans = new EmptySpans();
    private final PagedBits starts = new PagedBits(new StartPages());
    private Continuity committed = Continuity.NONE;
    private long storedEnd;
    private boolean spansChanged;

    CopyTables(ReplicaLog log, IntentTable intents) {
        this.log = log;
        this.intents = intents;
    }

    /**
     * Returns the stored state, or null if the log has never held a copied batch.
     *
     * @throws IllegalArgumentException if the state is malformed
     */
    static @Nullable CopyTables load(ReplicaLog log, IntentTable intents, StoredState state) {
        byte[] proof = state.get(key(PROOF, 0));
        if (proof == null) {
            return null;
        }
        CopyTables copy = new CopyTables(log, intents);
        copy.committed = Continuity.decode(proof);
        copy.storedEnd = copy.committed.end();
        try {
            copy.spans.restore(Objects.requireNonNullElse(state.get(key(SPANS, 0)), new byte[0]));
            state.forEach(
                    new byte[] {PREFIX, STARTS},
                    (key, page) -> {
                        copy.starts.restore(ByteBuffer.wrap(key).getLong(2), page, false);
                        return true;
                    });
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the stored state of the mirror is malformed", e);
        }
        return copy;
    }

    /** Returns the proof after the last copied batch, which may not be committed yet. */
    public Continuity newest() {
        return uncommitted.isEmpty() ? committed : uncommitted.getLast().proof;
    }

    /** The clean end, as far as the copied batches reach. */
    long copiedCleanEnd() {
        return Math.min(newest().cleanEnd(), newest().end());
    }

    /** The first offset of a dense copy. It hides no record from after a promotion. */
    long start() {
        return Math.min(log.originIndex().start(), newest().end());
    }

    /** Returns the proof at the log's end. Damaged batches before that end leave no evidence. */
    Continuity proofAt(long end) {
        Continuity known = newest();
        return end <= known.end()
                ? known
                : new Continuity(end, known.cleanEnd(), end, known.lostOffsets(), null, null);
    }

    /** Registers a copied batch of the log. The log keeps the origins itself. */
    void logged(BatchView batch) {
        long end = newest().end();
        if (batch.nextOffset() > end) {
            Continuity proof = proofAt(batch.baseOffset()).after(batch);
            if (end == 0) {
                proof = proof.tracing(log.originIndex().lineage(0, 0), 0, proof.end());
            }
            uncommitted.add(
                    new Uncommitted(
                            Math.max(end, batch.baseOffset()),
                            batch.isControl() ? 0 : batch.recordCount(),
                            proof.with(Origins.NONE)));
        }
    }

    void committed(long end) {
        while (!uncommitted.isEmpty() && uncommitted.element().proof.end() <= end) {
            Uncommitted batch = uncommitted.remove();
            committed = batch.proof;
            long empty = committed.end() - batch.from - batch.records;
            if (batch.records == 0 && empty <= NARROW) {
                intents.hide(batch.from, committed.end());
            } else if (empty > 0) {
                spans.add(batch.from, committed.end(), empty);
                spansChanged = true;
            }
            Fingerprint start = committed.start();
            if (start != null && start.offset() == batch.from) {
                starts.add(start.offset(), start.end());
            }
        }
    }

    void cut(long newEnd) {
        uncommitted.removeIf(batch -> batch.proof.end() > newEnd);
    }

    /** The offsets without a record that the {@link IntentTable} does not count. */
    EmptySpans spans() {
        return spans;
    }

    /** The offsets of the source's term starts. */
    PagedBits starts() {
        return starts;
    }

    void store() {
        spans.forgetBelow(log.lowMark());
        boolean _ = starts.forgetBelow(log.lowMark());
        starts.store();
        if (committed.end() > storedEnd) {
            storedEnd = committed.end();
            write(key(PROOF, 0), committed.encode());
        }
        if (spansChanged) {
            spansChanged = false;
            write(key(SPANS, 0), spans.encode());
        }
    }

    private void write(byte[] key, byte[] value) {
        log.shard().write(new StoreOp.PutState(log.group(), key, value));
    }

    private static byte[] key(byte table, long number) {
        return ByteBuffer.allocate(2 + Long.BYTES).put(PREFIX).put(table).putLong(number).array();
    }

    private final class StartPages implements StateTable {
        @Override
        public byte @Nullable [] get(long page) {
            return log.shard().store().getState(log.group(), key(STARTS, page));
        }

        @Override
        public void put(long page, byte[] value) {
            write(key(STARTS, page), value);
        }

        @Override
        public void delete(long page) {
            log.shard().write(new StoreOp.DeleteState(log.group(), key(STARTS, page)));
        }
    }
}
