package io.hadron.control.stream;

import io.hadron.control.log.LogCleaning;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.shard.HeapAccount.Use;
import io.hadron.control.shard.HeapOverfilledException;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.Dedupe;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.core.partition.ProducerRecord;
import io.hadron.core.replication.TermKind;
import io.hadron.proto.batch.BatchView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tables that every replica derives from its log: producers, transactions and ids. One
 * checkpoint stores them together. Shard thread only.
 */
public final class PartitionTables {
    private static final int PRODUCERS_EXPIRED_PER_CHECK = 1_000;

    private final StreamController partition;
    private final PartitionMachine machine;
    private final ReplicaLog log;
    private final StreamClock clock;

    private final ProducerState producers;
    private final BatchView view = new BatchView();
    private TransactionState transactions;
    private @Nullable IdState ids;

    /** Null unless the log has held copied batches. */
    private @Nullable CopyTables copy;

    private @Nullable CopiedTimes times;

    /** Null unless the log has lost records that the tier has. */
    private @Nullable RecallState recall;

    /** Null until it is needed: most streams are not compacted. */
    private volatile @Nullable Compaction compaction;

    private boolean closed;

    /** Loads the tables and replays the rest of the log. Blocks on the disk. */
    PartitionTables(
            StreamController partition,
            PartitionMachine machine,
            StoredState state,
            StreamServices services) {
        this.partition = partition;
        this.machine = machine;
        this.log = partition.log();
        this.clock = services.clock();

        this.producers =
                new ProducerState(
                        log.group(),
                        log.shard(),
                        services.logs().reader(),
                        log.sizes().messageBytes());
        this.transactions =
                new TransactionState(partition.place(), log, state, true, clock, this::decided);
        try {
            loadCompaction(LogCleaning.marksIn(state));
            loadIds(state);
            copy = CopyTables.load(log, transactions.intents(), state);
            times = CopiedTimes.load(partition, state);
            recall = RecallState.load(state);
            producers.load(state, machine, transactions, ids, this::follow, clock);
        } catch (InvariantViolation | IllegalArgumentException | HeapOverfilledException e) {
            log.unreadable(e);
        }
    }

    /** An empty replica must hear the leader's marks before its first batch. */
    private void loadCompaction(byte @Nullable [] marks) {
        if (marks != null || partition.spec().isEverCompacted()) {
            compaction = new Compaction(partition, clock, marks);
        }
    }

    private void loadIds(StoredState state) {
        Dedupe dedupe = partition.spec().dedupe();
        ids = null; // if the loading fails, old ids must not be stored into the new state
        ids = dedupe == null ? null : new IdState(log, dedupe.ids(), state, partition.heap());
    }

    TransactionState transactions() {
        return transactions;
    }

    List<ProducerRecord> producerRecords() {
        return machine.producers();
    }

    @Nullable IdState ids() {
        return ids;
    }

    Compaction compaction() {
        if (compaction == null) {
            compaction = new Compaction(partition, clock, null);
        }
        if (closed) {
            compaction.close();
        }
        return compaction;
    }

    /** Thread-safe. */
    public @Nullable Compaction compactionOrNull() {
        return compaction;
    }

    void close() {
        closed = true;
        dropCompaction();
    }

    private void dropCompaction() {
        if (compaction != null) {
            compaction.close();
            compaction = null;
        }
    }

    public @Nullable CopyTables copy() {
        return copy;
    }

    @Nullable CopiedTimes times() {
        return times;
    }

    /** The term tells a copied batch. This node's metadata may be older or newer than the batch. */
    private void follow(BatchView batch) {
        if (log.terms().kindAt(batch.lastOffset()) == TermKind.MIRROR_MARK) {
            if (copy == null) {
                copy = new CopyTables(log, transactions.intents());
            }
            if (times == null) {
                times = new CopiedTimes(partition);
            }
            copy.logged(batch);
            times.logged(batch);
        } else if (batch.isControl() && batch.nextOffset() > transactions.appliedEnd()) {
            RecallNote note = RecallNote.in(batch);
            if (note != null) {
                if (recall == null) {
                    recall = new RecallState();
                }
                recall.logged(note, batch.nextOffset(), ids, clock.wallMs());
            }
        }
    }

    /** Returns how far the last recall from the tier has come in this log. */
    public RecallNote recalled() {
        return recall == null ? RecallNote.at(0, 0, 0) : recall.newest();
    }

    /** Registers a batch that no producer has sent to this replica. */
    public void logged(BatchView batch) {
        transactions.logged(batch);
        follow(batch);
        if (ids != null) {
            ids.logged(batch, clock.wallMs());
        }
    }

    void replicated(StoredBatch batch) {
        logged(view.wrap(batch.payload().bytes(), 0));
        if (!batch.control()) {
            machine.logged(ProducerState.info(view), batch.baseOffset());
        }
    }

    void committed(long end) {
        boolean recalled = recall != null && recall.committed(end, machine, clock.millis());
        machine.committed(end, clock.millis());
        transactions.committed(end);
        if (copy != null) {
            copy.committed(end);
        }
        if (times != null) {
            times.committed(end);
        }
        if (recalled || machine.checkpointDue()) {
            expireIds();
            checkpoint();
        }
    }

    private void decided(Intent intent) {
        if (ids != null
                && transactions.intents().isDropped(intent.from())
                && (recall == null || !recall.covers(intent.from()))) {
            ids.index().remove(intent.from(), intent.to());
        }
        partition.decided(intent);
    }

    void cut(long newEnd) {
        machine.cut(newEnd);
        transactions.cut(newEnd);
        if (recall != null) {
            recall.cut(newEnd);
        }
        if (copy != null) {
            copy.cut(newEnd);
        }
        if (times != null) {
            times.cut(newEnd);
        }
        if (ids != null) {
            ids.cut(newEnd);
        }
    }

    void replaced(StoredState state) {
        dropCompaction();
        loadCompaction(null);
        recall = RecallState.load(state);
        times = CopiedTimes.load(partition, state);
        ProducerState.restore(machine, state, clock.millis());
        transactions =
                new TransactionState(partition.place(), log, state, false, clock, this::decided);
        copy = CopyTables.load(log, transactions.intents(), state);
        loadIds(state);
    }

    /** Forgets idle producers and old ids, stores the tables, and frees unused pages. */
    void tidy() {
        machine.expireProducers(clock.millis(), PRODUCERS_EXPIRED_PER_CHECK);
        // The answer needs the metadata of all replicas, which is costly for many idle partitions.
        boolean full =
                (machine.producerCount() > 0 || transactions.kafkaBytes() > 0)
                        && partition.heap().isFullFor(Use.PRODUCERS);
        if (full) {
            machine.evictProducers(clock.millis(), PRODUCERS_EXPIRED_PER_CHECK);
        }

        transactions.expireMarkers(full);
        expireIds();
        checkpoint();
        transactions.evict();
    }

    private void expireIds() {
        Dedupe dedupe = partition.spec().dedupe();
        if (ids != null && dedupe != null) {
            ids.expire(dedupe, clock.keptFrom(dedupe.horizon().toMillis()));
        }
    }

    /** The log must be kept from this offset on, because no checkpoint can cover it yet. */
    long neededFrom() {
        return ids == null && copy == null && recall == null
                ? transactions.neededFrom()
                : transactions.appliedEnd();
    }

    void checkpoint() {
        if (machine.hasUnstored() || (ids != null && ids.index().hasUnstored())) {
            producers.store(machine.checkpoint());
            transactions.store();
            if (recall != null) {
                recall.store(log);
            }
            if (copy != null) {
                copy.store();
            }
            if (ids != null) {
                ids.index().store();
            }
        }
    }
}
