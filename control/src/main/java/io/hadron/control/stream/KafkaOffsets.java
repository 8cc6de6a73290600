package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The ends of a serving partition as Kafka's protocol names them. Shard thread only. */
public record KafkaOffsets(ReadablePartition partition) {
    /** The term of a request that names none. */
    public static final long ANY_TERM = -1;

    /** The first offset that can be read. */
    public long start() {
        IntentTable intents = partition.intents();
        return Math.max(partition.firstOffset(), Math.max(intents.floor(), intents.kafkaStart()));
    }

    /** The committed end without trailing term starts, so that a fail-over makes no lag. */
    public long highWatermark() {
        ReplicaLog log = partition.log();
        return Math.max(start(), partition.visible().beforeStarts(log.committedEnd()));
    }

    /** The first open intent. The first undecided one would fall back after a fail-over. */
    public long lastStable() {
        SortedMap<Long, Intent> open = partition.intents().open();
        return open.isEmpty() ? highWatermark() : Math.min(open.firstKey(), highWatermark());
    }

    public long end(boolean committedOnly) {
        return committedOnly ? lastStable() : highWatermark();
    }

    /** The first offset that can be read without the tier. */
    public long localStart() {
        return Math.clamp(partition.localFirst(), start(), highWatermark());
    }

    /** The first offset that the tier lacks; at least {@link #start}. */
    public long tierEnd() {
        PartitionTier tier = partition.tier();
        return tier == null ? start() : Math.max(start(), tier.tierEnd());
    }

    /**
     * Returns the term of an offset, or {@link #ANY_TERM} in the tier, whose terms a replica
     * forgets. With too low a term, a consumer would see a truncation at the next leader.
     */
    public long termAt(long offset) {
        return partition.isTiered(offset) ? ANY_TERM : partition.log().terms().termAt(offset);
    }

    /** Returns why the partition cannot answer a request that expects this term, or null. */
    public @Nullable Failure refusal(long expectedTerm) {
        if (!partition.isServing()) {
            return partition.notServing();
        }
        long term = partition.log().term();
        return expectedTerm == ANY_TERM || expectedTerm == term
                ? null
                : Failures.builder(
                                ErrorCode.STALE_TERM,
                                partition.place() + " is in term " + term + ", not " + expectedTerm)
                        .setKnownTerm(term)
                        .build();
    }

    /** Returns true if the batch has no record for any reader. */
    public boolean isHidden(StoredBatch batch) {
        return batch.control()
                || partition.intents().isDropped(batch.baseOffset())
                || BatchRecords.view(batch).recordCount() == 0;
    }

    /** Returns the failure of a read from this offset, or null if the read has found batches. */
    public @Nullable Failure failureOf(ReadResult result, long from) {
        return switch (result) {
            // Retention may have passed the offset during the read, and forgotten the dropped
            // batches.
            case ReadResult.Batches _ -> from < start() ? outOfRange(from) : null;
            case ReadResult.Deleted _ -> outOfRange(from);
            case ReadResult.Overloaded(String what) -> Failures.of(ErrorCode.OVERLOADED, what);
            case ReadResult.TierWait(String what) -> Failures.tierWait(partition.place(), what);
            case ReadResult.Damaged(long offset, _, String what) ->
                    Failures.of(
                            ErrorCode.STORAGE_DAMAGED,
                            partition.place() + " at offset " + offset + ": " + what);
        };
    }

    public Failure outOfRange(long offset) {
        return Failures.outOfRange(offset, start(), partition.log().committedEnd());
    }
}
