package io.hadron.control.log;

import io.hadron.control.session.HeapPayload;
import io.hadron.control.shard.Shard;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.shard.Tail;
import io.hadron.core.machine.Invariant;
import io.hadron.core.replication.ReplicaState;
import io.hadron.core.replication.ReplicationEffect;
import io.hadron.core.replication.TermIndex;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.storage.LogBounds;
import io.hadron.storage.StoreOp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a group's log to the store and keeps its newest batches in memory. Shard thread only.
 *
 * <p>The store makes writes durable in the order of the calls.
 */
final class LogDisk {
    private static final Logger LOG = LoggerFactory.getLogger(LogDisk.class);

    /** State keys of the log itself. The owner's keys never start with "r". */
    private static final byte[] FENCE = "rf".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] TERMS = "rt".getBytes(StandardCharsets.US_ASCII);

    /** A log without writes for this long counts as idle. */
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long group;
    private final boolean consumerLog;
    private final Shard shard;
    private final Tail tail;
    private final OriginIndex origins;
    private final StoredRows rows;
    private long lowMark;
    private long storedLowMark;
    private Runnable onLowMarkStored = () -> {};

    /** End of the log, including batches that are not written yet. */
    private long end;

    private boolean keepsTail;
    private long writtenNanos;

    /** Truncations that are not durable yet, and the lowest offset among them. */
    private int openCuts;

    private long cutAt = Long.MAX_VALUE;

    LogDisk(long group, boolean consumerLog, Shard shard) {
        this.consumerLog = consumerLog;
        this.group = group;
        this.shard = shard;
        this.tail = shard.tails().open();
        this.origins = new OriginIndex(group, shard);
        this.rows = new StoredRows(group, shard);
        this.writtenNanos = shard.nanoTime() - REST_NANOS;
        LogBounds bounds = shard.store().bounds(group);
        this.lowMark = bounds.lowMark();
        this.storedLowMark = lowMark;
        this.end = bounds.end();
    }

    /**
     * Reads the log's state from disk when the log is opened.
     *
     * @param knownCommitted everything below this offset is known to be committed
     */
    ReplicaState load(StoredState state, long knownCommitted) {
        byte[] fence = state.get(FENCE);
        byte[] terms = state.get(TERMS);
        LogBounds bounds = shard.store().bounds(group);
        rows.load(state);
        loadOrigins(state);
        return new ReplicaState(
                fence == null ? 0 : ByteBuffer.wrap(fence).getLong(),
                terms == null ? TermIndex.EMPTY : TermIndex.decode(terms),
                bounds.lowMark(),
                bounds.end(),
                Math.clamp(knownCommitted, bounds.lowMark(), bounds.end()));
    }

    private void loadOrigins(StoredState state) {
        if (!consumerLog) {
            origins.load(state, end);
        }
    }

    StoredRows rows() {
        return rows;
    }

    OriginIndex origins() {
        return origins;
    }

    void fence(long term, Runnable durable) {
        shard.write(fenceOp(group, term), durable);
    }

    static StoreOp fenceOp(long group, long term) {
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(term).array();
        return new StoreOp.PutState(group, FENCE, value);
    }

    void terms(TermIndex index) {
        shard.write(new StoreOp.PutState(group, TERMS, index.encode()));
    }

    void terms(TermIndex index, Runnable durable) {
        shard.write(new StoreOp.PutState(group, TERMS, index.encode()), durable);
    }

    /** Appends a batch. The caller must keep its own reference until {@code durable} runs. */
    void append(StoredBatch batch, Runnable durable) {
        remember(batch);
        shard.write(op(batch), durable);
        notePatience(batch);
    }

    /** Appends the batch that starts a term, together with the updated term index. */
    void append(ReplicationEffect.AppendTermStart start, long now, long origin, Runnable durable) {
        ByteBuffer batch =
                ControlBatch.termStart(
                        start.term(), now, new Origins.Run(start.offset(), origin, start.offset()));
        stamp(batch, start.offset(), start.term());
        terms(start.index());
        append(
                new StoredBatch(start.offset(), start.offset(), true, now, new HeapPayload(batch)),
                durable);
    }

    /** Writes offset and term into the header of a batch. */
    static void stamp(ByteBuffer batch, long offset, long term) {
        BatchView.setBaseOffset(batch, batch.position(), offset);
        BatchView.setLeaderEpoch(batch, batch.position(), RecordBatchLayout.leaderEpochOf(term));
    }

    /** Appends batches and takes over their references. */
    void append(List<StoredBatch> batches, Runnable durable) {
        int last = batches.size() - 1;
        for (int i = 0; i <= last; i++) {
            StoredBatch batch = batches.get(i);
            remember(batch);
            if (i < last) {
                shard.write(op(batch));
            } else {
                shard.write(
                        op(batch),
                        () -> {
                            batches.forEach(written -> written.payload().release());
                            durable.run();
                        });
            }
            notePatience(batch);
        }
    }

    private void notePatience(StoredBatch batch) {
        if (consumerLog && !batch.control() && batch.maxTimestamp() == ReplicaLog.PATIENT) {
            shard.lastCanWait();
        }
    }

    private StoreOp op(StoredBatch batch) {
        return new StoreOp.Append(
                group, batch.baseOffset(), batch.lastOffset(), batch.payload().bytes());
    }

    private static boolean isTermStart(StoredBatch batch) {
        return batch.control()
                && ControlBatch.readTermStart(BatchView.of(batch.payload().bytes(), 0)).isPresent();
    }

    private void remember(StoredBatch batch) {
        origins.appending(batch);
        end = batch.lastOffset() + 1;
        if (!isTermStart(batch)) {
            writtenNanos = shard.nanoTime();
        }
        if (!keepsTail) {
            return;
        }
        if (tail.endOffset() != batch.baseOffset()) {
            tail.close(); // the tail must be contiguous
        }
        batch.payload().retain();
        tail.add(batch);
    }

    /** Truncates the log and stores the term index. The replacement joins the same write. */
    void truncate(long newEnd, TermIndex index, Runnable durable) {
        tail.close();
        shard.cutWrite(); // a truncation must not share a write with earlier appends
        shard.write(new StoreOp.TruncateSuffix(group, newEnd));
        end = newEnd;
        origins.cut(newEnd);
        terms(index, cutting(newEnd, durable));
    }

    private Runnable cutting(long newEnd, Runnable durable) {
        openCuts++;
        cutAt = Math.min(cutAt, newEnd);
        return () -> {
            openCuts--;
            if (openCuts == 0) {
                cutAt = Long.MAX_VALUE;
            }
            durable.run();
        };
    }

    /**
     * The disk must not be read from this offset on: it may still hold truncated entries.
     * Long.MAX_VALUE if no truncation is pending.
     */
    long unsureFrom() {
        return cutAt;
    }

    /**
     * Replaces log and state in one write. The rows of the state are staged already.
     *
     * @param fence the highest term that this replica has seen; it is kept
     */
    void install(
            ReplicationEffect.InstallState install,
            StateEntries state,
            long fence,
            Runnable durable) {
        Invariant.check(
                install.base() >= lowMark,
                "group %d is replaced by a copy that starts at %d, below the low mark %d",
                group,
                install.base(),
                lowMark);
        LOG.info(
                "control group {} was copied from another node; its log starts at {}",
                group,
                install.base());
        tail.close();
        shard.cutWrite();
        if (install.base() < end) {
            shard.write(new StoreOp.TruncateSuffix(group, install.base()));
        }
        writeLowMark(install.base()); // empties the log
        end = install.base();
        rows.keepOnlyStaged();
        for (StateEntries.Entry entry : state.entries()) {
            shard.write(new StoreOp.PutState(group, entry.key(), entry.value()));
        }
        lowMark = install.base();
        loadOrigins(state);
        terms(install.terms());
        fence(fence, cutting(install.base(), durable));
    }

    /** Raises the low mark; returns false if it is already that high. */
    boolean trim(long newLowMark) {
        if (newLowMark <= lowMark) {
            return false;
        }
        lowMark = newLowMark;
        origins.trimmed(newLowMark);
        writeLowMark(newLowMark);
        return true;
    }

    private void writeLowMark(long mark) {
        shard.write(
                new StoreOp.TrimPrefix(group, mark),
                () -> {
                    storedLowMark = Math.max(storedLowMark, mark);
                    onLowMarkStored.run();
                });
    }

    /** The low mark that a crash cannot take back. */
    long storedLowMark() {
        return storedLowMark;
    }

    void onLowMarkStored(Runnable action) {
        onLowMarkStored = action;
    }

    /** Sets whether new batches are kept in memory. */
    void keepTail(boolean keep) {
        keepsTail = keep;
        if (!keep) {
            tail.close();
        }
    }

    boolean isInUse() {
        return shard.nanoTime() - writtenNanos < REST_NANOS;
    }

    void close() {
        tail.close();
    }

    Tail tail() {
        return tail;
    }

    long lowMark() {
        return lowMark;
    }
}
