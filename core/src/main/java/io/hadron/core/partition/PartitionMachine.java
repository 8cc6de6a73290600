package io.hadron.core.partition;

import io.hadron.core.machine.Invariant;
import io.hadron.core.partition.AppendOutcome.Appended;
import io.hadron.core.partition.AppendOutcome.Duplicate;
import io.hadron.core.partition.AppendOutcome.NotAppended;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one replica of a stream partition. Every replica tracks the partition's
 * producers. The leader also decides which batches enter the log; the caller appends the accepted
 * batches in order, at the offsets returned.
 *
 * <p>The producer table follows the committed log. On the leader it runs ahead: it contains a batch
 * as soon as the batch is accepted, because the producer may already have sent the next one. When
 * the leader's term ends, uncommitted batches are removed from the table again.
 *
 * <p>{@link #checkpoint} stores the table from time to time. After a restart, the caller passes all
 * batches from the stored offset on to {@link #logged}.
 *
 * <p>Not thread-safe: one thread owns a partition.
 */
public final class PartitionMachine {

    /**
     * The number of log bytes after which a checkpoint is due. It bounds the replay after a
     * restart.
     */
    private static final long CHECKPOINT_BYTES = 2L << 20;

    /**
     * Additional log bytes per changed producer, so that checkpoints stay small compared with the
     * log.
     */
    private static final long CHECKPOINT_BYTES_PER_PRODUCER = 2L << 10;

    /** A producer has given up its requests to a former leader after this time. */
    private static final long NEW_LEADER_MS = 10 * 60_000;

    private static final AppendOutcome MISPLACED =
            new NotAppended(
                    AppendRefusal.PARTITIONS_CHANGED,
                    "the number of partitions has changed since this partition was chosen");

    private final PartitionLimits limits;
    private final ProducerTable producers;
    private final PendingBatches pending;
    private final UncommittedBytes uncommitted = new UncommittedBytes();
    private boolean serving;
    private long servingSinceMs;
    private boolean diskFull;
    private boolean overQuota;
    private long appendedEnd;
    private long committedEnd;
    private long appliedEnd;
    private long storedEnd;
    private long bytesSinceCheckpoint;

    public PartitionMachine(PartitionLimits limits) {
        this.limits = limits;
        this.producers = new ProducerTable(limits);
        this.pending = new PendingBatches(producers);
    }

    /**
     * Loads the stored producer table. The caller must then pass the log's batches from {@code
     * storedAppliedEnd} on to {@link #logged}.
     *
     * @param nowMs wall clock, in milliseconds since 1970; the idle time of all producers restarts
     *     here, because the stored times may come from a clock that was wrong
     */
    public void restore(Collection<ProducerRecord> records, long storedAppliedEnd, long nowMs) {
        Invariant.check(!serving, "restore while serving");
        producers.restore(records);
        if (storedAppliedEnd > 0) {
            // A stored table does not tell which producers it has forgotten.
            producers.setCompleteFrom(Long.MAX_VALUE);
        }
        producers.renew(nowMs);
        pending.clear();
        uncommitted.clear();
        appendedEnd = 0;
        committedEnd = 0;
        appliedEnd = storedAppliedEnd;
        storedEnd = storedAppliedEnd;
        bytesSinceCheckpoint = 0;
    }

    /**
     * Registers a batch that {@link #admit} did not accept: one found in the log at startup, or a
     * replicated one. Batches must be passed in log order; control batches may be left out.
     */
    public void logged(BatchInfo batch, long baseOffset) {
        Invariant.check(!serving, "logged() called on a serving leader");
        Invariant.check(baseOffset >= appendedEnd, "batch at %d after %d", baseOffset, appendedEnd);
        appendedEnd = baseOffset + batch.count();
        if (appendedEnd <= appliedEnd) {
            return; // a producer table copied from another replica may be ahead of the log that is
            // copied after it
        }
        uncommitted.appended(appendedEnd, batch.sizeBytes());
        if (batch.isIdempotent() && !batch.control()) {
            pending.add(batch, baseOffset, false, 0);
        }
    }

    /** Registers that the log was truncated and now ends at {@code newEnd}. */
    public void cut(long newEnd) {
        Invariant.check(!serving, "log truncated on a serving leader");
        Invariant.check(
                newEnd >= committedEnd,
                "truncated to %d, below the committed end %d",
                newEnd,
                committedEnd);
        pending.cut(newEnd);
        uncommitted.cut(newEnd);
        appendedEnd = Math.min(appendedEnd, newEnd);
    }

    /** Starts accepting batches. The log ends at {@code endOffset}. */
    public void startServing(long endOffset, long nowMs) {
        Invariant.check(!serving, "already serving");
        Invariant.check(
                endOffset >= appendedEnd,
                "serving from %d, but appended up to %d",
                endOffset,
                appendedEnd);
        pending.runAhead(nowMs);
        producers.renew(nowMs);
        serving = true;
        servingSinceMs = nowMs;
        appendedEnd = endOffset;
    }

    /** Stops accepting batches, and removes uncommitted batches from the producer table. */
    public void stopServing() {
        if (serving) {
            serving = false;
            pending.fallBack();
        }
    }

    /**
     * Reports that the disk has exceeded its high-water mark ({@code true}) or fallen below its
     * low-water mark ({@code false}).
     */
    public void setDiskFull(boolean full) {
        diskFull = full;
    }

    /** Sets whether a quota refuses new batches. Retries of stored batches are still answered. */
    public void setOverQuota(boolean over) {
        overQuota = over;
    }

    /**
     * Decides whether a batch enters the log.
     *
     * @param batch the received batch, already validated
     * @param nextOffset the end of the log
     * @param nowMs wall clock, in milliseconds since 1970
     */
    public AppendOutcome admit(BatchInfo batch, long nextOffset, long nowMs) {
        return admit(batch, false, nextOffset, nowMs);
    }

    /**
     * As {@link #admit(BatchInfo, long, long)}, for a batch whose partition the producer has
     * chosen.
     *
     * @param misplaced whether the number of partitions has changed since the producer chose this
     *     one. A new batch is then refused. A retry is still answered, because the original batch
     *     is in the log
     */
    public AppendOutcome admit(BatchInfo batch, boolean misplaced, long nextOffset, long nowMs) {
        if (!serving) {
            return new NotAppended(
                    AppendRefusal.NOT_LEADER, "this replica does not serve the partition");
        }
        if (batch.control()) {
            return new NotAppended(
                    AppendRefusal.CONTROL_NOT_ALLOWED, "only brokers may write control batches");
        }
        if (batch.transactional() && !batch.isIntent()) {
            return new NotAppended(
                    AppendRefusal.TRANSACTION_NOT_SUPPORTED,
                    "the transactional batch belongs to no transaction");
        }
        if (batch.sizeBytes() > limits.maxBatchBytes()) {
            return new NotAppended(
                    AppendRefusal.TOO_LARGE,
                    "the batch has "
                            + batch.sizeBytes()
                            + " bytes, but the partition accepts at most "
                            + limits.maxBatchBytes()
                            + " bytes");
        }
        if (!batch.isIdempotent()) {
            return misplaced ? MISPLACED : appendIfRoom(batch, nextOffset, nowMs);
        }
        return switch (producers.judge(batch, nowMs)) {
            case ProducerTable.Verdict.Retry(var first) -> {
                // A gap may have filled the log up to a table that was ahead of it.
                long end = Math.max(appendedEnd, committedEnd);
                Invariant.check(
                        first.lastOffset() < end,
                        "duplicate %s lies beyond the end %d",
                        first,
                        end);
                yield new Duplicate(first.baseOffset(), first.lastOffset());
            }
            case ProducerTable.Verdict.No(var reason, var detail) ->
                    new NotAppended(reason, detail);
            case ProducerTable.Verdict.Next() ->
                    misplaced ? MISPLACED : appendIfRoom(batch, nextOffset, nowMs);
        };
    }

    /**
     * Tells whether {@link #admit} has refused a batch only because earlier ones of its producer
     * are missing.
     */
    public boolean isGap(BatchInfo batch, AppendOutcome outcome) {
        return outcome instanceof NotAppended(AppendRefusal reason, _)
                && (reason == AppendRefusal.OUT_OF_ORDER_SEQUENCE
                        || reason == AppendRefusal.UNKNOWN_PRODUCER)
                && producers.hasGapBefore(batch);
    }

    /**
     * Admits a batch after a {@linkplain #isGap gap}. The producer's sequence goes on from there.
     */
    public AppendOutcome admitAfterGap(BatchInfo batch, long nextOffset, long nowMs) {
        Invariant.check(serving && producers.hasGapBefore(batch), "no gap before %s", batch);
        return appendIfRoom(batch, nextOffset, nowMs);
    }

    /**
     * Reports the next producer id of the cluster. The first report after an opening counts: all
     * later producers must begin at sequence 0, until one of them is forgotten.
     */
    public void noteNextProducerId(long producerId) {
        if (producers.completeFrom() == Long.MAX_VALUE) {
            producers.setCompleteFrom(producerId);
        }
    }

    /**
     * Decides again on a batch that {@link #admit} has refused as {@link
     * AppendRefusal#UNKNOWN_PRODUCER}. Some of Kafka's clients never recover from that refusal.
     */
    public AppendOutcome admitResumed(
            BatchInfo batch, Resumption resumption, long term, long nextOffset, long nowMs) {
        Invariant.check(serving && producers.hasGapBefore(batch), "no gap before %s", batch);
        boolean newLeader = term > 1 && nowMs - servingSinceMs < NEW_LEADER_MS;
        return producers.judgeResumed(batch, resumption, newLeader, nowMs)
                        instanceof ProducerTable.Verdict.No no
                ? new NotAppended(no.reason(), no.detail())
                : appendIfRoom(batch, nextOffset, nowMs);
    }

    private AppendOutcome appendIfRoom(BatchInfo batch, long nextOffset, long nowMs) {
        if (diskFull) {
            return new NotAppended(
                    AppendRefusal.DISK_FULL, "the disk is full except for its reserve");
        }
        if (overQuota) {
            return new NotAppended(AppendRefusal.DISK_FULL, "the disk quota is reached");
        }
        long waiting = uncommitted.total();
        if (waiting > 0 && waiting + batch.sizeBytes() > limits.maxUncommittedBytes()) {
            return new NotAppended(
                    AppendRefusal.BACKPRESSURE, waiting + " bytes are not committed yet");
        }
        Invariant.check(
                nextOffset >= appendedEnd,
                "offset %d is already taken, the log ends at %d",
                nextOffset,
                appendedEnd);
        if (batch.isIdempotent()) {
            pending.add(batch, nextOffset, true, nowMs);
        }
        appendedEnd = nextOffset + batch.count();
        uncommitted.appended(appendedEnd, batch.sizeBytes());
        return new Appended(nextOffset, appendedEnd - 1);
    }

    /** Reports on every replica that all offsets below {@code end} are committed. */
    public void committed(long end, long nowMs) {
        Invariant.check(
                end >= committedEnd, "committed end went back from %d to %d", committedEnd, end);
        committedEnd = end;
        long before = uncommitted.total();
        uncommitted.committed(end);
        bytesSinceCheckpoint += before - uncommitted.total();
        pending.committed(end, nowMs);
        appliedEnd = Math.max(appliedEnd, end);
    }

    /**
     * Replaces what the producer table knows of a committed range of offsets. Producers with later
     * batches stay as they are.
     *
     * @param batches idempotent batches, by their base offsets
     */
    public void replaceBatches(
            long from, long end, SortedMap<Long, BatchInfo> batches, long nowMs) {
        producers.replace(from, end, batches, nowMs).forEach(pending::changed);
    }

    /** Whether the log has grown enough since the last checkpoint to store another one. */
    public boolean checkpointDue() {
        return bytesSinceCheckpoint
                > CHECKPOINT_BYTES + CHECKPOINT_BYTES_PER_PRODUCER * pending.unstoredCount();
    }

    /** Whether the state has changed since the last {@link #checkpoint}. */
    public boolean hasUnstored() {
        return appliedEnd > storedEnd || pending.unstoredCount() > 0;
    }

    /**
     * Returns all changes since the last checkpoint. The caller stores the changes and the offset
     * in one write.
     */
    public ProducerCheckpoint checkpoint() {
        Invariant.check(
                appliedEnd >= storedEnd,
                "applied end %d is below the stored end %d",
                appliedEnd,
                storedEnd);
        var checkpoint = new ProducerCheckpoint(appliedEnd, pending.takeUnstored());
        storedEnd = appliedEnd;
        bytesSinceCheckpoint = 0;
        return checkpoint;
    }

    /**
     * Forgets up to {@code max} expired producers.
     *
     * @return the number of forgotten producers
     */
    public int expireProducers(long nowMs, int max) {
        return drop(producers.expire(nowMs, limits.producerExpiryMs(), max));
    }

    /**
     * Forgets up to {@code max} producers that can no longer retry a batch, to free memory. Returns
     * their number.
     */
    public int evictProducers(long nowMs, int max) {
        return drop(producers.expire(nowMs, limits.retryHorizonMs(), max));
    }

    private int drop(List<ProducerChange> dropped) {
        dropped.forEach(pending::changed);
        return dropped.size();
    }

    public long uncommittedBytes() {
        return uncommitted.total();
    }

    /** Returns the end of the committed batches that the producer table contains. */
    public long appliedEnd() {
        return appliedEnd;
    }

    /** Tells whether the batch would add a client's producer to the table. */
    public boolean addsProducer(BatchInfo batch) {
        return batch.isIdempotent() && producers.isNew(batch.producerId());
    }

    /** Estimates the heap for the producer table. */
    public long producerBytes() {
        return producers.heapBytes();
    }

    public int producerCount() {
        return producers.size();
    }

    /** Returns the current producer table, least recently active producer first. */
    public List<ProducerRecord> producers() {
        return producers.snapshot();
    }

    /** Returns the state of a producer, or null. On a leader it includes uncommitted batches. */
    public @Nullable ProducerRecord producer(long producerId) {
        return producers.get(producerId);
    }
}
