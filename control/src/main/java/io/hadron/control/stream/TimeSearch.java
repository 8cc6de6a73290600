package io.hadron.control.stream;

import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.Shard;
import io.hadron.control.tier.TimeInBatch;
import io.hadron.proto.batch.BatchView;
import io.hadron.storage.ReadOutcome;
import io.hadron.storage.Store;
import io.hadron.storage.StoreClosedException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Finds the first record at or after a timestamp. The store's index knows only whole batches. It
 * also includes control batches, whose timestamps may be much later than those of the records after
 * them.
 */
final class TimeSearch {
    private static final long RETRY_MS = 5;
    private static final int USUAL_READ = 256 << 10;

    /**
     * After this many bytes the search ends early. Starting too early repeats records but loses
     * none.
     */
    private static final long LONGEST_SEARCH = 256 << 20;

    private final Store store;
    private final long group;
    private final long timeMs;
    private ByteBuffer bytes = ByteBuffer.allocate(USUAL_READ);

    private TimeSearch(Store store, long group, long timeMs) {
        this.store = store;
        this.group = group;
        this.timeMs = timeMs;
    }

    /** Searches the committed records on a disk thread, and calls back on the shard. */
    static void start(ReplicaLog log, Executor diskReads, long timeMs, Consumer<Long> then) {
        start(log, diskReads, timeMs, log.committedEnd(), then);
    }

    private static void start(
            ReplicaLog log, Executor diskReads, long timeMs, long committed, Consumer<Long> then) {
        Shard shard = log.shard();
        long end =
                Math.min(
                        committed,
                        Math.min(log.unsureFrom(), shard.store().bounds(log.group()).end()));
        if (end < committed && log.isServing()) {
            // Followers have committed records that this disk does not have yet.
            shard.schedule(RETRY_MS, () -> start(log, diskReads, timeMs, committed, then));
            return;
        }
        diskReads.execute(() -> {
            try {
                long found = find(shard.store(), log.group(), timeMs, end);
                shard.execute(() -> then.accept(found));
            } catch (StoreClosedException e) {
                return; // the node is stopping, so nobody waits for the result
            }
        });
    }

    /**
     * Blocks on the disk.
     *
     * @param end the result if no record below this offset is recent enough
     */
    static long find(Store store, long group, long timeMs, long end) {
        OptionalLong first = store.offsetForTime(group, timeMs, end);
        return first.isEmpty()
                ? end
                : new TimeSearch(store, group, timeMs).from(first.getAsLong(), end);
    }

    private long from(long start, long end) {
        long at = start;
        long searched = 0;
        while (at < end && searched < LONGEST_SEARCH && read(at, end)) {
            BatchView batch = new BatchView();
            for (int next = 0; next < bytes.limit(); next += batch.sizeBytes()) {
                batch.wrap(bytes, next);
                long found = TimeInBatch.find(batch, at, timeMs);
                if (found < batch.nextOffset()) {
                    return found;
                }
                at = batch.nextOffset();
            }
            searched += bytes.limit();
        }
        return at;
    }

    /** Reads the next batches; returns false if there are none. */
    private boolean read(long at, long end) {
        bytes.clear();
        ReadOutcome outcome = store.read(group, at, end, bytes);
        if (outcome instanceof ReadOutcome.TooSmall more
                && more.neededBytes() <= TimeInBatch.LARGEST_BATCH) {
            bytes = ByteBuffer.allocate(more.neededBytes());
            outcome = store.read(group, at, end, bytes);
        }
        bytes.flip();
        return outcome instanceof ReadOutcome.Batches;
    }
}
