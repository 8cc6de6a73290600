package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.HeapPayload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Team;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ControlBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The committed log of a partition as its readers see it: without dropped and undecided records.
 */
public record VisibleRecords(StreamController partition) {
    /**
     * Returns the offset up to which a reader at this position may read without passing an
     * undecided record.
     */
    public long readableEnd(long from) {
        return Math.min(partition.log().committedEnd(), partition.intents().decidedEnd(from));
    }

    /** Returns the first offset that a group at this head must not pass now. */
    public long headLimit(long head, boolean waits) {
        PartitionParticipant leader = partition.participantOrNull();
        return partition
                .intents()
                .decidedEnd(waits || leader == null ? head : Math.max(head, leader.passableEnd()));
    }

    /**
     * Counts the offsets from this one on that will never hold a record for readers. Within the
     * compacted part it may count too few: only the total of its records is known. It counts none
     * in the tier.
     */
    public long hiddenFrom(long offset) {
        return hiddenOnDisk(
                partition.tier() == null ? offset : Math.max(offset, partition.localFirst()));
    }

    /** Counts in the tier too. The result is empty if the tier does not answer in time. */
    public void hiddenFrom(long offset, Consumer<OptionalLong> then) {
        PartitionTier tier = partition.tier();
        if (tier != null && partition.isTiered(offset)) {
            tier.hiddenFrom(offset, then);
        } else {
            then.accept(OptionalLong.of(hiddenFrom(offset)));
        }
    }

    /**
     * Counts in the tier too, but never waits. An empty result starts the download for a later
     * call.
     */
    public OptionalLong knownHiddenFrom(long offset) {
        PartitionTier tier = partition.tier();
        return tier != null && partition.isTiered(offset)
                ? tier.knownHiddenFrom(offset)
                : OptionalLong.of(hiddenFrom(offset));
    }

    private long hiddenOnDisk(long offset) {
        long clean = cleanMark();
        if (offset >= clean) {
            return markedFrom(offset);
        }
        long removed = clean - offset - partition.compaction().keptRecords();
        return Math.max(markedFrom(offset), removed + markedFrom(clean));
    }

    /** Counts the records in {@code [from, to)}; an upper bound below {@link #compactedTo}. */
    public long recordsBetween(long from, long to) {
        // The difference of two estimates bounds nothing, so the count ends where it is exact.
        long end = Math.max(to, compactedTo());
        return Math.min(to - from, end - from - (hiddenFrom(from) - hiddenFrom(end)));
    }

    /**
     * Returns the end of the part that this replica or its source has compacted; 0 = there is none.
     */
    public long compactedTo() {
        CopyTables copy = partition.tables().copy();
        return Math.max(cleanMark(), copy == null ? 0 : copy.spans().exactFrom());
    }

    /** Whether the log may hold wide gaps and thinned batches. */
    public boolean isSparse() {
        PartitionTier tier = partition.tier();
        return partition.spec().isEverCompacted()
                || mayHaveLost()
                || (tier != null && tier.holdsTrims());
    }

    /** Whether a loss or the end of a copy may have cut the log, or its readers' progress. */
    public boolean mayHaveLost() {
        return partition.tables().copy() != null || partition.losses().any();
    }

    /** Moves an end back over the term starts before it, those of a source included. */
    public long beforeStarts(long end) {
        CopyTables copy = partition.tables().copy();
        long offset = partition.log().terms().beforeStarts(end);
        while (copy != null && offset > 0 && copy.starts().contains(offset - 1)) {
            offset--;
        }
        // The tier has records at the offsets of term starts that followed a loss.
        PartitionTier tier = partition.tier();
        return tier == null ? offset : Math.max(offset, Math.min(end, tier.paddedEnd()));
    }

    /** Counts the committed term starts from an offset on, those of a source included. */
    public long startsFrom(long offset) {
        CopyTables copy = partition.tables().copy();
        return partition.log().controlOffsetsFrom(offset)
                + (copy == null ? 0 : copy.starts().countFrom(offset));
    }

    /** The last committed offset that is not the start of a term, or -1 if the log has none. */
    public long lastRecordOffset() {
        ReplicaLog log = partition.log();
        long end = log.committedEnd();
        long offset = end - 1;
        while (offset >= log.lowMark() && log.controlOffsetsFrom(offset) == end - offset) {
            offset--;
        }
        return offset < log.lowMark() ? -1 : offset;
    }

    /** The first offset that may be served. */
    public long first() {
        return Math.max(partition.firstBatchOffset(), partition.intents().floor());
    }

    private long cleanMark() {
        return partition.spec().isEverCompacted() ? partition.compaction().compactedTo() : 0;
    }

    private long markedFrom(long offset) {
        CopyTables copy = partition.tables().copy();
        return partition.log().controlOffsetsFrom(offset)
                + partition.intents().hiddenFrom(offset)
                + (copy == null ? 0 : copy.spans().countFrom(offset));
    }

    /** The number of transactions that this leader has held for more than a minute. Thread-safe. */
    public int overdue() {
        PartitionParticipant leader = partition.participantOrNull();
        return leader == null ? 0 : leader.overdue();
    }

    /** Reads up to the next undecided record, and replaces dropped and emptied batches by gaps. */
    public void read(long from, int maxBytes, Team team, Consumer<ReadResult> then) {
        partition.read(
                from,
                readableEnd(from),
                maxBytes,
                team,
                result ->
                        then.accept(
                                result instanceof ReadResult.Batches found && partition.isServing()
                                        ? censored(from, found)
                                        : result));
    }

    private ReadResult censored(long from, ReadResult.Batches found) {
        IntentTable intents = partition.intents();
        long floor = Math.max(intents.floor(), partition.start().offset());
        if (from < floor) {
            found.batches().forEach(batch -> batch.payload().release());
            return new ReadResult.Deleted(floor);
        }
        List<StoredBatch> shown = new ArrayList<>(found.batches().size());
        for (StoredBatch batch : found.batches()) {
            if (intents.isDropped(batch.baseOffset())
                    || (!batch.control() && BatchRecords.count(batch) == 0)) {
                batch.payload().release();
                shown.add(gap(batch.lastOffset()));
            } else {
                shown.add(batch);
            }
        }
        return new ReadResult.Batches(shown);
    }

    /** Returns a control batch that moves a client of any version past this offset. */
    public static StoredBatch gap(long lastOffset) {
        ByteBuffer bytes = ControlBatch.of(ControlBatch.GAP, new byte[0], 0);
        BatchView.setBaseOffset(bytes, 0, lastOffset);
        return new StoredBatch(lastOffset, lastOffset, true, 0, new HeapPayload(bytes));
    }
}
