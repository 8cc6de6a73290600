package io.hadron.control.fetch;

import io.hadron.control.session.Reply;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.StreamController;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One fetch of many partitions, by the rules of Kafka's protocol. Each shard reads or waits for its
 * partitions in one {@link ShardFetch}. The shards share one budget of bytes, and the last one to
 * finish answers. Thread-safe.
 */
public final class MultiPartitionFetch {
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_WAIT_MS = 60_000;

    /** A fetch of at most this many partitions is short enough for the caller's thread. */
    private static final int FEW_PARTITIONS = 16;

    /**
     * @param minBytes the fetch waits until it has found this much, for at most {@code maxWaitMs}
     * @param maxBytes only the first batch of the answer may exceed this or a partition's limit
     * @param committedOnly whether the fetch stops at open transactions of Kafka's producers
     */
    public record Limits(int minBytes, int maxBytes, int maxWaitMs, boolean committedOnly) {
        public Limits {
            maxBytes = Math.clamp(maxBytes, 1, MAX_BYTES);
            minBytes = Math.clamp(minBytes, 0, maxBytes);
            maxWaitMs = Math.clamp(maxWaitMs, 0, MAX_WAIT_MS);
        }
    }

    /**
     * @param term the term that the reader expects, or {@code KafkaOffsets.ANY_TERM}
     */
    public record Wanted(long group, long term, long offset, int maxBytes) {}

    /**
     * @param replies gives the reply for a partition that has come from the watch, just before its
     *     answer
     */
    public record Watching(FetchWatch watch, LongFunction<Reply<PartitionFetchResult>> replies) {}

    final Limits limits;
    final FetchReadAhead ahead;
    private final List<PartitionFetch> parts = new ArrayList<>();
    private final List<Reply<PartitionFetchResult>> replies = new ArrayList<>();
    private final Map<Shard, ShardFetch> shards = new LinkedHashMap<>();
    private final AtomicLong budget;
    private final AtomicLong found = new AtomicLong();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicBoolean finishing;
    private final Runnable done;
    private final @Nullable Watching watching;

    /**
     * @param done runs once, after every partition has had its answer
     */
    public MultiPartitionFetch(Limits limits, FetchReadAhead ahead, Runnable done) {
        this(limits, ahead, null, done);
    }

    /** As above, for a reader whose idle partitions rest in a watch. None of them may be added. */
    public MultiPartitionFetch(
            Limits limits, FetchReadAhead ahead, @Nullable Watching watching, Runnable done) {
        this.watching = watching;
        this.ahead = ahead;
        this.limits = limits;
        this.done = done;
        this.budget = new AtomicLong(limits.maxBytes());
        this.finishing = new AtomicBoolean(limits.minBytes() == 0 || limits.maxWaitMs() == 0);
        if (watching != null) {
            watching.watch().shards().forEach(this::on);
        }
    }

    /**
     * Adds a partition, before the start. If the budget is short, earlier partitions come first.
     */
    public void add(StreamController partition, Wanted wanted, Reply<PartitionFetchResult> reply) {
        ShardFetch shard = on(partition.shard());
        PartitionFetch part = new PartitionFetch(shard, partition, wanted, this);
        replies.add(reply);
        parts.add(part);
        shard.add(part);
    }

    private ShardFetch on(Shard shard) {
        return shards.computeIfAbsent(
                shard,
                it ->
                        new ShardFetch(
                                this,
                                it,
                                shards.isEmpty(),
                                watching == null ? null : watching.watch().on(it)));
    }

    public void start() {
        running.set(shards.size() + 1);
        if (parts.size() + (watching == null ? 0 : watching.watch().changed()) <= FEW_PARTITIONS) {
            shards.forEach((shard, task) -> shard.executeHere(task::start));
        } else {
            shards.forEach((shard, task) -> shard.execute(task::start));
        }
        shardEnded();
    }

    /** Ends the wait. The answer still has the batches that are ready. Call after the last add. */
    public void finish() {
        if (finishing.compareAndSet(false, true)) {
            shards.forEach((shard, task) -> shard.runSoon(task::endIfDue));
        }
    }

    boolean isFinishing() {
        return finishing.get();
    }

    /** Takes up to this many bytes from the budget, and returns how many it has got. */
    int reserve(int bytes) {
        long before = budget.getAndUpdate(left -> left - Math.clamp(left, 0, bytes));
        return Math.clamp(before, 0, bytes);
    }

    /**
     * Returns unused bytes to the budget. A first batch above the limits returns a negative number.
     */
    void refund(int bytes) {
        budget.addAndGet(bytes);
    }

    /** Counts bytes towards the minimum. */
    void found(int bytes) {
        found.addAndGet(bytes);
    }

    boolean hasEnough() {
        return found.get() >= limits.minBytes();
    }

    void shardEnded() {
        if (running.decrementAndGet() > 0) {
            return;
        }
        int used = 0;
        for (int i = 0; i < parts.size(); i++) {
            used += parts.get(i).answer(replies.get(i), limits.maxBytes() - used, used == 0);
        }
        if (watching != null) {
            for (ShardFetch shard : shards.values()) {
                for (PartitionFetch part : shard.joined()) {
                    used +=
                            part.answer(
                                    watching.replies().apply(part.group()),
                                    limits.maxBytes() - used,
                                    used == 0);
                }
            }
        }
        done.run();
    }
}
