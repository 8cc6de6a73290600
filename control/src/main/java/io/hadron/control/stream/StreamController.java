package io.hadron.control.stream;

import io.hadron.control.log.LogListener;
import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.session.Failures;
import io.hadron.control.session.LeaderHints;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.core.partition.PartitionMachine;
import io.hadron.core.replication.StopReason;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.storage.StoreClosedException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a stream partition. The leader handles produce requests, acknowledgements, readers
 * and retention. Every replica tracks the producers from the log.
 *
 * <p>Shard thread only, except for methods documented otherwise.
 */
public final class StreamController implements LogListener {

    private final PartitionPlace place;
    private final StreamServices services;
    private final Shard shard;
    private final PartitionMachine machine;
    private long onAll;
    private long servesSinceMs;
    private long endWhenServing;
    private final List<PartitionReader> waiting = new ArrayList<>();
    private final ReplicaLog log;
    private final PartitionHeap heap;
    private final PartitionTables tables;
    private final BatchesAwaitingTerm awaitingTerm;
    private final PartitionTrims trims;
    private final Admission admission;

    /** Exists while this replica leads, from its first transaction on. */
    private volatile @Nullable PartitionParticipant participant;

    private volatile StreamSpec spec;
    private @Nullable PartitionListener listener;
    private boolean wakeQueued;
    private volatile boolean serving;
    private volatile @Nullable StopReason gaveUp;
    private boolean closed;

    /** Opens the partition from disk. It serves once its term is established. */
    public StreamController(
            PartitionPlace place,
            long group,
            StreamSpec spec,
            Shard shard,
            StreamServices services) {
        this.place = place;
        this.services = services;
        this.shard = shard;
        this.spec = spec;
        this.machine = new PartitionMachine(services.limits());
        this.admission = new Admission(this, machine, services.clock());
        this.trims = new PartitionTrims(this, services);
        this.awaitingTerm =
                new BatchesAwaitingTerm(
                        services.awaitingTermBudget(), shard, this::isComing, admission::admit);
        StoredState state = StoredState.atOpening(shard.store(), group);
        long applied = ProducerState.appliedIfReadable(state);
        this.log = new ReplicaLog(group, true, applied, state, shard, services.logs(), this);
        this.heap = new PartitionHeap(this, machine, services.logs().reader().heap());
        this.tables = new PartitionTables(this, machine, state, services);
        heap.count();
    }

    public void configure(StreamSpec changed) {
        spec = changed;
    }

    /** The maximum size of a record in this stream, in bytes. Thread-safe. */
    public int maxRecordBytes() {
        return (int) spec.maxRecordSize().bytes();
    }

    /** Sets the listener that follows this partition's progress; null removes it. */
    public void attach(@Nullable PartitionListener rider) {
        listener = rider;
        if (rider != null && serving) {
            rider.advanced(log.committedEnd(), log.lowMark());
        }
    }

    // ------------------------------------------------------------------ produce

    /** Takes over the call and answers it exactly once. */
    public void produce(ProduceCall call) {
        shard.checkThread();
        if (serving) {
            awaitingTerm.drain();
            admission.admit(call);
        } else if (!isComing() || !awaitingTerm.add(call)) {
            admission.admit(call);
        }
    }

    /** Whether this node is the designated leader and should serve soon. */
    private boolean isComing() {
        LeaderHints.Leader leader = services.leaders().leaderOf(log.group());
        return leader != null
                && leader.node().equals(services.logs().self().toString())
                && gaveUp == null
                && !closed;
    }

    /**
     * Explains why the partition cannot serve a request now, and names the leader if it is another
     * node. The request was not carried out. Thread-safe.
     */
    public Failure notServing() {
        LeaderHints.Leader leader = services.leaders().leaderOf(log.group());
        if (leader == null || !leader.node().equals(services.logs().self().toString())) {
            return services.leaders()
                    .notLeader(log.group(), place + ": this node does not lead it");
        }
        StopReason gone = gaveUp;
        return Failures.of(
                ErrorCode.UNAVAILABLE,
                gone == null
                        ? place + ": its leader is not ready to serve"
                        : place
                                + ": its leader has stopped ("
                                + gone
                                + "); see the log of node "
                                + leader.node());
    }

    /** Reports that the disk became full, or has enough space again. */
    public void setDiskFull(boolean full) {
        machine.setDiskFull(full);
    }

    // ------------------------------------------------------------------ transactions

    /**
     * Takes the decisions of a transaction controller. A replica that does not lead ignores them.
     */
    public void received(TransactionMessage message) {
        shard.checkThread();
        if (serving) {
            participant().received(message);
        }
    }

    PartitionParticipant participant() {
        PartitionParticipant current = participant;
        if (current == null) {
            current = new PartitionParticipant(this, services);
            participant = current;
        }
        return current;
    }

    @Nullable PartitionParticipant participantOrNull() {
        return participant;
    }

    void decided(Intent intent) {
        if (serving) {
            if (listener != null) {
                listener.decided(intent);
            }
            wake();
        }
    }

    public TransactionState transactions() {
        return tables.transactions();
    }

    /** The ids of an OutTable stream; null for other streams. */
    public @Nullable IdState ids() {
        return tables.ids();
    }

    public IntentTable intents() {
        return transactions().intents();
    }

    public VisibleRecords visible() {
        return new VisibleRecords(this);
    }

    /** The size of the largest batch that partitions take. */
    public int maxBatchBytes() {
        return services.limits().maxBatchBytes();
    }

    /**
     * Returns the committed end; for a time before this leader began to serve, the end that the
     * leader found.
     */
    public long endSince(long timeMs) {
        return timeMs < servesSinceMs + services.clock().wallAheadMs()
                ? Math.min(endWhenServing, log.committedEnd())
                : log.committedEnd();
    }

    public TransactionPost post() {
        return services.post();
    }

    // ------------------------------------------------------------------ log notifications

    @Override
    public void startServing(long term) {
        onAll = 0;
        servesSinceMs = services.clock().millis();
        endWhenServing = log.committedEnd();
        machine.startServing(log.endOffset(), services.clock().millis());
        serving = true;
        shard.atTurnEnd(awaitingTerm::drain);
        if (!intents().transactions().isEmpty()) {
            participant().watch();
        }
        wake();
    }

    @Override
    public void durable(long end) {
        admission.durable(end);
    }

    @Override
    public void committed(long end) {
        tables.committed(end);
        heap.count();
        if (serving) {
            admission.committed(end);
            wake();
        }
    }

    @Override
    public void durableOnAll(long end) {
        onAll = end;
        admission.durableOnAll(end);
    }

    // ------------------------------------------------------------------ notifications on followers

    @Override
    public void replicated(StoredBatch batch) {
        tables.replicated(batch);
    }

    @Override
    public void cut(long newEnd) {
        tables.cut(newEnd);
    }

    @Override
    public void leaderTrimmed(long lowMark) {
        trimTo(lowMark);
    }

    @Override
    public void replaced(StoredState state) {
        tables.replaced(state);
        heap.count();
    }

    // ------------------------------------------------------------------ the end of a term

    @Override
    public void stopServing(long term, StopReason reason) {
        serving = false;
        gaveUp = reason.needsOperator() ? reason : gaveUp;
        machine.stopServing();
        PartitionParticipant ended = participant;
        if (ended != null) {
            ended.stop();
            participant = null;
        }
        if (listener != null) {
            listener.stopped();
        }
        awaitingTerm.drain();
        admission.endTerm();
        Failure failure = notServing();
        List<PartitionReader> readers = List.copyOf(waiting);
        waiting.clear();
        readers.forEach(reader -> reader.failed(failure));
    }

    /**
     * Notifies readers and the consumer controller once per turn, however many batches were
     * committed in it.
     */
    void wake() {
        if (!wakeQueued) {
            wakeQueued = true;
            shard.atTurnEnd(() -> {
                wakeQueued = false;
                if (listener != null) {
                    listener.advanced(log.committedEnd(), log.lowMark());
                }
                List<PartitionReader> readers = new ArrayList<>(waiting);
                waiting.clear();
                readers.forEach(PartitionReader::dataArrived);
            });
        }
    }

    // ------------------------------------------------------------------ read

    /** Reads committed batches; see {@link io.hadron.control.log.LogReader#read}. */
    public boolean read(long from, int maxBytes, Consumer<ReadResult> then) {
        return read(from, log.committedEnd(), maxBytes, then);
    }

    boolean read(long from, long end, int maxBytes, Consumer<ReadResult> then) {
        shard.checkThread();
        return services.logs().reader().read(log, from, end, maxBytes, then);
    }

    /**
     * Notifies the reader once: when more data is committed, or when the partition stops serving.
     */
    void awaitData(PartitionReader reader) {
        waiting.add(reader);
    }

    void stopWaiting(PartitionReader reader) {
        waiting.remove(reader);
    }

    /**
     * Finds the first offset whose record has this timestamp or a later one.
     *
     * @param then receives the offset on the shard; the committed end if there is no such record
     */
    public void offsetForTime(long timeMs, Consumer<Long> then) {
        long end = log.committedEnd();
        services.logs()
                .diskReads()
                .execute(() -> {
                    try {
                        long found = TimeSearch.find(shard.store(), log.group(), timeMs, end);
                        shard.execute(() -> then.accept(found));
                    } catch (StoreClosedException e) {
                        // The node is stopping, so nobody waits for the result.
                        return;
                    }
                });
    }

    // ------------------------------------------------------------------ retention

    /**
     * Removes idle producers and, on the leader, deletes old records. The node calls this
     * regularly.
     */
    public void enforceRetention() {
        shard.checkThread();
        if (closed) {
            return; // the partition may have a new controller already
        }
        tables.tidy();
        heap.count();
        if (serving) {
            trimTo(intents().floor());
            trims.enforce(spec.retention());
        }
    }

    /**
     * Deletes the committed batches that lie entirely below the offset.
     *
     * @param then receives the new low mark on the shard
     */
    public void trim(long before, Consumer<Long> then) {
        shard.checkThread();
        trims.before(before, then);
    }

    /** Raises the low mark if this replica leads. The offset must be the start of a batch. */
    void trimAsLeader(long newLowMark) {
        if (serving) {
            SortedMap<Long, Intent> open = intents().open();
            trimTo(open.isEmpty() ? newLowMark : Math.min(newLowMark, open.firstKey()));
            wake();
        }
    }

    private void trimTo(long newLowMark) {
        if (newLowMark > log.lowMark()) {
            tables.checkpoint(); // batches below the low mark cannot be replayed
            log.trim(Math.min(Math.min(newLowMark, tables.neededFrom()), log.committedEnd()));
            intents().trimmed(log.lowMark());
        }
    }

    /**
     * Closes the controller for good, because the partition was deleted or the node is stopping.
     */
    public void close(StopReason reason) {
        if (reason == StopReason.SHUTDOWN) {
            tables.checkpoint();
        }
        closed = true;
        awaitingTerm.drain();
        log.close(reason);
        heap.close();
    }

    // ------------------------------------------------------------------ views

    TrafficObserver traffic() {
        return services.traffic();
    }

    public PartitionPlace place() {
        return place;
    }

    StreamSpec spec() {
        return spec;
    }

    public PartitionHeap heap() {
        return heap;
    }

    public Shard shard() {
        return shard;
    }

    public ReplicaLog log() {
        return log;
    }

    /**
     * The end offset up to which every replica holds the log, as far as this leader knows; at least
     * the low mark. Valid only while serving. Shard thread only.
     */
    public long heldByAll() {
        return Math.max(onAll, log.lowMark());
    }

    /** Why the partition has stopped on this node until an operator acts, or null. Thread-safe. */
    public @Nullable StopReason gaveUp() {
        return gaveUp;
    }

    /**
     * Whether the partition accepts writes now. Thread-safe, but the answer may be outdated at
     * once.
     */
    public boolean isServing() {
        return serving;
    }

    /** Converts the acknowledgement level of a request. */
    public static AckLevel level(io.hadron.proto.wire.Acks acks) {
        return switch (acks) {
            case WRITE -> AckLevel.WRITE;
            case ALL -> AckLevel.ALL;
            case MAJORITY, UNRECOGNIZED -> AckLevel.MAJORITY;
        };
    }
}
