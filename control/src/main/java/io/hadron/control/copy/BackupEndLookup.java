package io.hadron.control.copy;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.Compaction;
import io.hadron.control.stream.StreamController;
import io.hadron.core.backup.PartitionEnd;
import io.hadron.core.compaction.Marks;
import io.hadron.core.consumer.model.OffsetRanges;

/** Tells a backup where a partition ends. Shard thread only. */
public final class BackupEndLookup {
    private BackupEndLookup() {}

    public static void read(StreamController partition, Reply<PartitionEnd> reply) {
        if (!partition.isServing()) {
            reply.fail(partition.notServing());
            return;
        }
        ReplicaLog log = partition.log();
        long end = log.committedEnd();
        OffsetRanges.Builder open = OffsetRanges.builder();
        partition
                .intents()
                .open()
                .headMap(end)
                .values()
                .forEach(intent -> open.add(intent.from(), intent.to()));
        Compaction compaction = partition.spec().isEverCompacted() ? partition.compaction() : null;
        reply.answer(
                new PartitionEnd(
                        log.term(),
                        partition.firstBatchOffset(),
                        end,
                        open.build(),
                        compaction == null ? 0 : compaction.passEnd(),
                        compaction == null ? Marks.NONE : compaction.marks(),
                        partition.start().offset()));
    }
}
