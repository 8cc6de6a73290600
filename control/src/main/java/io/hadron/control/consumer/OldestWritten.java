package io.hadron.control.consumer;

import io.hadron.control.log.ReadResult;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.batch.BatchTimes;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Finds out when the oldest unfinished message of each group was written. The last answer is
 * cached, since a lookup may read from disk. Shard thread only.
 */
final class OldestWritten {
    /** Longer than the usual interval of scrapes. */
    private static final long TIER_TOLERANCE_MS = 90_000;

    private record Known(long base, long last, long writtenMs, long askedMs) {}

    private final ReadablePartition partition;
    private final InstantSource clock;
    private final Map<ObjectId, Known> byGroup = new HashMap<>();

    OldestWritten(ReadablePartition partition, InstantSource clock) {
        this.partition = partition;
        this.clock = clock;
    }

    /**
     * Finds the time at which a message was written.
     *
     * @param offset of the group's oldest unfinished message
     * @param toleranceMs how old a cached answer for an earlier offset may be
     * @param deadlineMs the end of the wait for the tier
     * @param then gets milliseconds since 1970, or -1 if the time cannot be found now; called at
     *     once if no read is needed
     */
    void find(ObjectId group, long offset, long toleranceMs, long deadlineMs, LongConsumer then) {
        Known known = byGroup.get(group);
        long now = clock.millis();
        if (known != null
                && offset >= known.base
                && (offset <= known.last || now - known.askedMs < toleranceMs)) {
            then.accept(known.writtenMs);
            return;
        }
        if (!partition.isTiered(offset)) {
            read(group, offset, offset, then);
            return;
        }
        // A group that moves through the tier would never have an age without the previous answer.
        long previous =
                known != null
                                && toleranceMs > 0
                                && offset >= known.base
                                && now - known.askedMs < TIER_TOLERANCE_MS
                        ? known.writtenMs
                        : -1;
        new ReadRules(partition)
                .ask(
                        deadlineMs,
                        previous,
                        answer -> read(group, offset, offset, answer::accept),
                        then::accept);
    }

    /** Skips batches without records: they may be far older than the next message. */
    void read(ObjectId group, long from, long offset, LongConsumer then) {
        partition.read(
                partition.intents().nextUnhidden(offset),
                1,
                new ReadRules(partition).ownTeam(),
                result -> {
                    if (!(result instanceof ReadResult.Batches found)
                            || found.batches().isEmpty()) {
                        then.accept(-1);
                        return;
                    }
                    StoredBatch first = found.batches().getFirst();
                    boolean empty = BatchRecords.count(first) == 0;
                    long written = BatchTimes.writtenMs(BatchRecords.view(first));
                    found.batches().forEach(batch -> batch.payload().release());
                    if (empty && first.lastOffset() + 1 < partition.log().committedEnd()) {
                        read(group, from, first.lastOffset() + 1, then);
                        return;
                    }
                    byGroup.put(
                            group,
                            new Known(
                                    Math.min(from, first.baseOffset()),
                                    first.lastOffset(),
                                    written,
                                    clock.millis()));
                    then.accept(written);
                });
    }

    void forget(ObjectId group) {
        byGroup.remove(group);
    }

    void clear() {
        byGroup.clear();
    }
}
