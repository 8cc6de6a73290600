package io.hadron.control.fetch;

import io.hadron.control.log.ReadResult;
import io.hadron.control.shard.ReadMemory;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.control.stream.StreamController;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads from disk for the next fetch of one connection. A Kafka consumer has only one fetch under
 * way, so disk and consumer would otherwise take turns. Only a reader that has continued within a
 * second gets such reads. Each partition's entry belongs to its shard.
 */
public final class FetchReadAhead {
    private static final long KEEP_MS = 1_000;

    final ConnectionTierReads tier;

    private final ReadMemory memory;
    private final Map<StreamController, Next> expected = new ConcurrentHashMap<>();

    /** The source of a read. */
    enum Source {
        MEMORY,
        DISK,
        /** The disk, at the offset where the previous fetch has ended. */
        CONTINUED
    }

    /**
     * @param memory shared by all connections of the node
     * @param tierMemory the same for reads from the tier
     */
    public FetchReadAhead(ReadMemory memory, Shares tierMemory, Supplier<Team> team) {
        this.tier = new ConnectionTierReads(tierMemory, team);
        this.memory = memory;
    }

    /** Reads committed batches. A result that was read ahead may exceed {@code maxBytes}. */
    Source read(
            StreamController partition,
            long from,
            long end,
            int maxBytes,
            Consumer<ReadResult> then) {
        Next next = expected.get(partition);
        boolean continued = next != null && next.fits(from, end);
        if (next != null && next.handOver(continued ? then : null)) {
            return Source.CONTINUED;
        }
        if (partition.read(from, end, maxBytes, then)) {
            return Source.MEMORY;
        }
        return continued ? Source.CONTINUED : Source.DISK;
    }

    /** Notes where a fetch has ended before the end of the log. */
    void expect(StreamController partition, long from, long end, int maxBytes, Source last) {
        if (last == Source.MEMORY || expected.containsKey(partition)) {
            return;
        }
        Next next = new Next(partition, from, end);
        expected.put(partition, next);
        if (last == Source.CONTINUED && memory.tryTake(maxBytes)) {
            next.reserved = maxBytes;
            boolean _ = partition.read(from, end, maxBytes, next::arrived);
        }
    }

    static List<StoredBatch> batchesOf(ReadResult result) {
        return result instanceof ReadResult.Batches found ? found.batches() : List.of();
    }

    static void release(ReadResult result) {
        batchesOf(result).forEach(batch -> batch.payload().release());
    }

    private final class Next {
        private final StreamController partition;
        private final long from;
        private final long end;
        private final long passes;
        private final ShardTimer expiry;
        private int reserved;
        private @Nullable ReadResult result;
        private @Nullable Consumer<ReadResult> taker;

        Next(StreamController partition, long from, long end) {
            this.partition = partition;
            this.from = from;
            this.end = end;
            this.passes = partition.log().passes();
            this.expiry = partition.shard().schedule(KEEP_MS, () -> handOver(null));
        }

        /**
         * After a pass of key compaction, the partition may have forgotten that a batch was
         * dropped.
         */
        boolean fits(long offset, long readableEnd) {
            return offset == from && end <= readableEnd && passes == partition.log().passes();
        }

        /** Ends the entry; null drops its batches. Returns true if the reader gets a result. */
        boolean handOver(@Nullable Consumer<ReadResult> reader) {
            expected.remove(partition);
            expiry.cancel();
            taker = reader == null ? FetchReadAhead::release : reader;
            if (result != null) {
                arrived(result);
            }
            return reader != null && reserved > 0;
        }

        void arrived(ReadResult found) {
            if (taker != null) {
                memory.giveBack(reserved);
                taker.accept(found);
                return;
            }
            result = found;
            List<StoredBatch> batches = batchesOf(found);
            if (batches.isEmpty() || batches.getFirst().payload().size() > reserved) {
                boolean _ = handOver(null);
            }
        }
    }
}
