package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.Retention;
import io.hadron.core.partition.Intent;
import io.hadron.storage.RetentionPolicy;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Deletes old batches of a partition. Replicas copy whole batches, so the low mark is always the
 * start of a batch. Shard thread only.
 */
final class PartitionTrims {
    /** Clocks of nodes never differ this much, unless one was wrong. */
    private static final long WRONG_AHEAD_MS = 24 * 3_600_000;

    private final StreamController partition;
    private final StreamServices services;

    PartitionTrims(StreamController partition, StreamServices services) {
        this.partition = partition;
        this.services = services;
    }

    /** Deletes the batches that exceed the stream's retention. */
    void enforce(Retention retention) {
        if (retention.time() == null && retention.size() == null) {
            return;
        }
        RetentionPolicy policy =
                new RetentionPolicy(
                        retention.size() == null ? Long.MAX_VALUE : retention.size().bytes(),
                        retention.time() == null
                                ? Long.MIN_VALUE
                                : services.clock().keptFrom(retention.time().toMillis()),
                        services.clock().wallMs() + WRONG_AHEAD_MS);
        ReplicaLog log = partition.log();
        Store store = partition.shard().store();
        long committed = log.committedEnd();
        services.logs()
                .diskReads()
                .execute(() -> {
                    try {
                        long mark = store.retentionOffset(log.group(), policy, committed);
                        partition.shard().execute(() -> retain(mark));
                    } catch (StoreClosedException e) {
                        return; // the node is stopping; retention continues after the next start
                    }
                });
    }

    /**
     * Deletes the committed batches that lie entirely below an offset.
     *
     * @param then receives the new first offset on the shard
     */
    void before(long offset, Consumer<Long> then) {
        ReplicaLog log = partition.log();
        if (offset >= log.committedEnd()) {
            trimAsLeader(log.committedEnd());
            then.accept(partition.firstBatchOffset());
        } else if (offset <= partition.firstBatchOffset()) {
            then.accept(partition.firstBatchOffset());
        } else {
            boolean _ =
                    partition.read(
                            offset,
                            1,
                            result -> {
                                if (result instanceof ReadResult.Batches found
                                        && !found.batches().isEmpty()) {
                                    long mark = found.batches().getFirst().baseOffset();
                                    found.batches().forEach(batch -> batch.payload().release());
                                    trimAsLeader(mark);
                                }
                                then.accept(partition.firstBatchOffset());
                            });
        }
    }

    private void retain(long from) {
        if (partition.rest().isStandIn()
                && partition.visible().beforeStarts(from) > partition.log().lowMark()) {
            partition.rest().wake();
        }
        if (partition.isServing() && partition.place().name().equals(SystemStreams.EVENTS)) {
            // The last record tells the next leader where to continue.
            before(Math.min(from, partition.lastRecordOffset()), _ -> {});
            return;
        }
        trimAsLeader(from);
        PartitionParticipant participant = partition.participantOrNull();
        if (participant != null) {
            participant.obstructed(from);
        }
    }

    /** Raises the low mark if this replica leads. The offset must be the start of a batch. */
    private void trimAsLeader(long newLowMark) {
        if (partition.isServing()) {
            SortedMap<Long, Intent> open = partition.intents().open();
            long mark = open.isEmpty() ? newLowMark : Math.min(newLowMark, open.firstKey());
            // A Kafka consumer with all records stands before these term starts, and must stay in
            // range.
            boolean topic = !partition.place().name().namespace().equals(NamespaceName.SYSTEM);
            trimTo(topic ? partition.visible().beforeStarts(mark) : mark);
            partition.watchers().wake();
        }
    }

    void trimTo(long newLowMark) {
        ReplicaLog log = partition.log();
        PartitionTables tables = partition.tables();
        if (newLowMark > log.lowMark()) {
            tables.checkpoint(); // batches below the low mark cannot be replayed
            log.trim(Math.min(Math.min(newLowMark, tables.neededFrom()), log.committedEnd()));
            partition.intents().trimmed(log.lowMark());
        }
    }
}
