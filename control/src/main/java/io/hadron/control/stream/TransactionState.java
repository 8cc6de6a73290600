package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.session.HeapPayload;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.machine.PagedBits;
import io.hadron.core.machine.StateTable;
import io.hadron.core.model.KafkaMarker;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.core.partition.LastMarkers;
import io.hadron.core.partition.Marker;
import io.hadron.core.transaction.DecisionTable;
import io.hadron.core.transaction.TransactionEntry;
import io.hadron.core.transaction.TransactionEntryCodec;
import io.hadron.core.transaction.kafka.RowChanges;
import io.hadron.core.transaction.kafka.RowCodec;
import io.hadron.core.transaction.kafka.RowTable;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.GapBatch;
import io.hadron.storage.StoreOp;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transaction state of one replica: the intents of a partition, or the decisions of a
 * transaction controller. It follows the committed log, and is stored with each checkpoint of the
 * producer table.
 *
 * <p>A state key is "t", the letter of a table, and a number.
 */
public final class TransactionState {
    private static final byte PREFIX = 't';
    private static final byte OPEN = 'o';
    static final byte DROPPED = 'd';
    private static final byte MARKERS = 'm';
    private static final byte DECISIONS = 'x';
    private static final byte COMMITTED = 'c';
    static final byte LAST_MARKERS = 'f';
    private static final byte KAFKA_ROWS = 'k';

    /** The effect of the batch at this offset, which waits for its commit. */
    private record Uncommitted(long offset, Runnable apply) {}

    private final ReplicaLog log;
    private final Consumer<Intent> onDecided;
    private final StreamClock clock;
    private final IntentTable intents;
    private @Nullable LastMarkers lastMarkers;
    private final @Nullable DecisionTable decisions;
    private final @Nullable RowTable kafkaRows;
    private final Deque<Uncommitted> uncommitted = new ArrayDeque<>(0);
    private long appliedEnd;
    private int unwritten;

    /**
     * Loads the state.
     *
     * @param onDisk whether the store has this state already; false for a copy from another replica
     * @param onDecided gets the undecided intents that a committed marker ends
     */
    TransactionState(
            PartitionPlace place,
            ReplicaLog log,
            StoredState state,
            boolean onDisk,
            StreamClock clock,
            Consumer<Intent> onDecided) {
        this.clock = clock;
        this.log = log;
        this.onDecided = onDecided;
        this.appliedEnd = ProducerState.appliedIfReadable(state);
        PagedBits dropped = new PagedBits(new Rows(DROPPED));
        PagedBits markers = new PagedBits(new Rows(MARKERS));
        PagedBits committed = new PagedBits(new Rows(COMMITTED));
        this.intents = new IntentTable(new Rows(OPEN), dropped, markers, appliedEnd);
        this.decisions =
                place.holdsDecisions()
                        ? new DecisionTable(
                                TransactionIds.first(place.index()), new Rows(DECISIONS), committed)
                        : null;
        this.kafkaRows =
                place.holdsDecisions()
                        ? new RowTable(
                                TransactionIds.firstOfKafka(place.index()), new Rows(KAFKA_ROWS))
                        : null;
        try {
            state.forEach(
                    new byte[] {PREFIX},
                    (key, value) -> {
                        long number = ByteBuffer.wrap(key).getLong(2);
                        switch (key[1]) {
                            case OPEN -> intents.restore(number, value);
                            case DROPPED -> dropped.restore(number, value, onDisk);
                            case MARKERS -> markers.restore(number, value, onDisk);
                            case COMMITTED -> committed.restore(number, value, onDisk);
                            case LAST_MARKERS -> lastMarkers().restore(value, clock.millis());
                            case KAFKA_ROWS -> kafkaRows().restore(number, value);
                            case DECISIONS -> decisions().restore(value);
                            default ->
                                    throw new IllegalArgumentException(
                                            "unknown transaction table " + key[1]);
                        }
                        return true;
                    });
        } catch (IllegalArgumentException
                | InvariantViolation
                | IndexOutOfBoundsException
                | BufferUnderflowException e) {
            if (!onDisk) {
                throw new IllegalArgumentException("the copied transaction state is malformed", e);
            }
            log.unreadable(e);
        }
    }

    public IntentTable intents() {
        return intents;
    }

    /** Made at first use, since most partitions have no Kafka transactions. */
    public LastMarkers lastMarkers() {
        if (lastMarkers == null) {
            lastMarkers = new LastMarkers(new Rows(LAST_MARKERS));
        }
        return lastMarkers;
    }

    void expireMarkers(boolean heapFull) {
        if (lastMarkers != null) {
            lastMarkers.expire(clock.millis(), heapFull, intents().transactions()::contains);
        }
    }

    /** The state of the transaction controller whose log this is. */
    public DecisionTable decisions() {
        return ofController(decisions);
    }

    /** The transactional ids of Kafka's producers in the controller whose log this is. */
    public RowTable kafkaRows() {
        return ofController(kafkaRows);
    }

    /** Estimates the heap for the state of Kafka's transactional producers. */
    long kafkaBytes() {
        return (lastMarkers == null ? 0 : lastMarkers.heapBytes())
                + (kafkaRows == null ? 0 : kafkaRows.heapBytes());
    }

    private <T> T ofController(@Nullable T table) {
        if (table == null) {
            throw new IllegalArgumentException(
                    "control group " + log.group() + " is no transaction controller");
        }
        return table;
    }

    /** The tables contain the effects of all batches below this offset. */
    public long appliedEnd() {
        return appliedEnd;
    }

    /** The tables contain all control batches so far once {@link #appliedEnd} is at this offset. */
    long pendingEnd() {
        return uncommitted.isEmpty() ? 0 : uncommitted.getLast().offset() + 1;
    }

    /** Registers a batch that was replicated, or found in the log at the start. */
    void logged(BatchView batch) {
        long offset = batch.baseOffset();
        if (offset < appliedEnd) {
            return; // a copied state may be ahead of the log
        }
        if (batch.isControl()) {
            control(batch, offset);
        } else if (batch.isTransactional()) {
            intents.appended(
                    new Intent(
                            batch.producerId(), offset, batch.nextOffset(), batch.producerEpoch()));
        }
    }

    private void control(BatchView batch, long offset) {
        ByteBuffer value =
                ControlBatch.valueOf(
                        batch, decisions == null ? ControlBatch.MARKER : ControlBatch.DECISIONS);
        if (value != null) {
            uncommitted.add(
                    decisions == null
                            ? effect(offset, Marker.decode(value), () -> {})
                            : effect(offset, TransactionEntryCodec.decode(value), () -> {}));
        } else if ((value = ControlBatch.valueOf(batch, ControlBatch.KAFKA_MARKER)) != null) {
            uncommitted.add(effect(offset, KafkaMarker.decode(value), () -> {}));
        } else if ((value = ControlBatch.valueOf(batch, ControlBatch.KAFKA_ROWS)) != null) {
            uncommitted.add(effect(offset, RowCodec.decode(value), () -> {}));
        } else if ((value = ControlBatch.valueOf(batch, ControlBatch.KAFKA_START)) != null) {
            uncommitted.add(startEffect(offset, value.getLong()));
        } else if ((value = ControlBatch.valueOf(batch, ControlBatch.GAP)) != null
                && value.hasRemaining()) {
            uncommitted.add(gapEffect(offset, batch.nextOffset()));
        }
    }

    /** Whether an unreadable batch at this point of the log may have changed the state. */
    boolean needsNextBatch() {
        return decisions != null || !intents.transactions().isEmpty();
    }

    /**
     * Appends a marker as the leader. The action runs when it is committed, which may be after the
     * term.
     */
    void append(Marker marker, long nowMs, Runnable committed) {
        uncommitted.add(
                effect(
                        log.appendControl(
                                ControlBatch.of(ControlBatch.MARKER, marker.encode(), nowMs)),
                        marker,
                        committed));
    }

    /**
     * Appends entries as the leader. The action runs when they are committed, which may be after
     * the term.
     */
    public void append(List<TransactionEntry> entries, long nowMs, Runnable committed) {
        ByteBuffer batch =
                ControlBatch.of(
                        ControlBatch.DECISIONS, TransactionEntryCodec.encode(entries), nowMs);
        uncommitted.add(effect(log.appendControl(batch), entries, committed));
    }

    /** Appends a marker of Kafka's transactions in the same way. Returns its offset. */
    long append(KafkaMarker marker, long nowMs, Runnable committed) {
        long offset =
                log.appendControl(
                        ControlBatch.of(ControlBatch.KAFKA_MARKER, marker.encode(), nowMs));
        uncommitted.add(effect(offset, marker, committed));
        return offset;
    }

    /** Appends rows of Kafka's transactional ids in the same way. */
    public void append(RowChanges changes, long nowMs, Runnable committed) {
        ByteBuffer batch =
                ControlBatch.of(ControlBatch.KAFKA_ROWS, RowCodec.encode(changes), nowMs);
        uncommitted.add(effect(log.appendControl(batch), changes, committed));
    }

    /** Appends the first offset for Kafka's consumers as the leader. */
    void appendKafkaStart(long start) {
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(start).array();
        ByteBuffer batch = ControlBatch.of(ControlBatch.KAFKA_START, value, clock.wallMs());
        uncommitted.add(startEffect(log.appendControl(batch), start));
    }

    /** Appends a gap in place of lost records, as the leader. */
    void appendGap(long end) {
        long base = log.endOffset();
        log.append(
                new HeapPayload(GapBatch.ofLoss(base, end, clock.wallMs())),
                (int) (end - base),
                true,
                () -> {});
        uncommitted.add(gapEffect(base, end));
    }

    private Uncommitted gapEffect(long base, long end) {
        return new Uncommitted(base, () -> intents.hide(base, end));
    }

    private Uncommitted startEffect(long offset, long start) {
        return new Uncommitted(offset, () -> intents.startMarked(offset, start));
    }

    private Uncommitted effect(long offset, RowChanges changes, Runnable then) {
        return new Uncommitted(
                offset,
                () -> {
                    kafkaRows().apply(changes);
                    then.run();
                });
    }

    private Uncommitted effect(long offset, KafkaMarker marker, Runnable then) {
        return new Uncommitted(
                offset,
                () -> {
                    lastMarkers().committed(marker, clock.millis());
                    intents.marked(offset, marker).forEach(onDecided);
                    then.run();
                });
    }

    private Uncommitted effect(long offset, Marker marker, Runnable then) {
        return new Uncommitted(
                offset,
                () -> {
                    intents.marked(offset, marker).forEach(onDecided);
                    then.run();
                });
    }

    private Uncommitted effect(long offset, List<TransactionEntry> entries, Runnable then) {
        return new Uncommitted(
                offset,
                () -> {
                    entries.forEach(decisions()::apply);
                    then.run();
                });
    }

    void committed(long end) {
        appliedEnd = Math.max(appliedEnd, end);
        while (!uncommitted.isEmpty() && uncommitted.element().offset() < end) {
            uncommitted.remove().apply().run();
        }
    }

    void cut(long newEnd) {
        uncommitted.removeIf(batch -> batch.offset() >= newEnd);
        intents.cut(Math.max(newEnd, appliedEnd));
    }

    /** The log must be kept from this offset on, because no checkpoint can cover it yet. */
    long neededFrom() {
        return uncommitted.isEmpty() && intents.open().tailMap(appliedEnd).isEmpty()
                ? Long.MAX_VALUE
                : appliedEnd;
    }

    /** Writes the changes. The caller stores {@link #appliedEnd} in the same write. */
    void store() {
        intents.store(appliedEnd);
        if (lastMarkers != null) {
            lastMarkers.store();
        }
        if (decisions != null) {
            decisions.store();
            kafkaRows().store();
        }
    }

    /** Frees pages that were not used since the last call. */
    void evict() {
        if (unwritten == 0 && log.unsureFrom() == Long.MAX_VALUE) {
            intents.evict();
            if (decisions != null) {
                decisions.evict();
            }
        }
    }

    static byte[] key(byte table, long number) {
        return ByteBuffer.allocate(2 + Long.BYTES).put(PREFIX).put(table).putLong(number).array();
    }

    private final class Rows implements StateTable {
        private final byte table;

        private Rows(byte table) {
            this.table = table;
        }

        @Override
        public byte @Nullable [] get(long key) {
            return log.shard().store().getState(log.group(), bytes(key));
        }

        @Override
        public void put(long key, byte[] value) {
            unwritten++;
            log.shard()
                    .write(new StoreOp.PutState(log.group(), bytes(key), value), () -> unwritten--);
        }

        @Override
        public void delete(long key) {
            log.shard().write(new StoreOp.DeleteState(log.group(), bytes(key)));
        }

        private byte[] bytes(long key) {
            return key(table, key);
        }
    }
}
