package io.hadron.control.fetch;

import io.hadron.control.shard.Shard;
import io.hadron.control.shard.ShardTimer;
import io.hadron.control.stream.StreamController;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link MultiPartitionFetch} on one shard. Shard thread only, once it has started.
 *
 * <p>The first partition with records always gets one batch, even if other shards have used up the
 * budget. So no partition starves because its shard is slower.
 */
final class ShardFetch {
    private final MultiPartitionFetch fetch;
    private final Shard shard;
    private final boolean keepsTime;
    private final List<PartitionFetch> parts = new ArrayList<>();
    private final FetchWatch.@Nullable OnShard watch;
    private final List<PartitionFetch> joined = new ArrayList<>(0);
    private final Deque<PartitionFetch> ready = new ArrayDeque<>();
    private @Nullable PartitionFetch first;
    private @Nullable ShardTimer timer;
    private int reads;

    /** A pass over the ready partitions runs, or is queued. */
    private boolean passing = true;

    private boolean budgetSpent;
    private boolean failed;
    private boolean ended;

    ShardFetch(
            MultiPartitionFetch fetch,
            Shard shard,
            boolean keepsTime,
            FetchWatch.@Nullable OnShard watch) {
        this.watch = watch;
        this.fetch = fetch;
        this.shard = shard;
        this.keepsTime = keepsTime;
    }

    void add(PartitionFetch part) {
        parts.add(part);
    }

    void start() {
        for (PartitionFetch part : parts) {
            if (part.open()) {
                ready.add(part);
            }
        }
        if (watch == null) {
            firstPass();
        } else {
            watch.begin(this);
            // The watch hears of this turn's commits only then, and their producers may have an
            // answer.
            shard.atTurnEnd(this::firstPass);
        }
    }

    private void firstPass() {
        pass();
        if (keepsTime && !fetch.isFinishing()) {
            timer = shard.schedule(fetch.limits.maxWaitMs(), fetch::finish);
        }
    }

    /** The pass waits for the end of the turn, so that one answer has all commits of the turn. */
    void wake(PartitionFetch part) {
        ready.add(part);
        if (!passing && !ended) {
            passing = true;
            shard.atTurnEnd(this::pass);
        }
    }

    /** Takes a partition from the watch. */
    void join(StreamController partition, MultiPartitionFetch.Wanted wanted) {
        PartitionFetch part = new PartitionFetch(this, partition, wanted, fetch);
        joined.add(part);
        boolean _ = part.open(); // the pass ends the wait after a failure
        wake(part);
    }

    /** The partitions that came from the watch. Any thread, after the end. */
    List<PartitionFetch> joined() {
        return joined;
    }

    /** Leaves a partition without news to the watch, if there is one. */
    void rest(StreamController partition, MultiPartitionFetch.Wanted wanted) {
        if (watch != null) {
            watch.rest(partition, wanted);
        }
    }

    void hurry() {
        fetch.finish();
    }

    void partFailed() {
        failed = true;
    }

    void found(int bytes) {
        fetch.found(bytes);
    }

    private void pass() {
        passing = true;
        while (!ready.isEmpty()) {
            PartitionFetch part = ready.remove();
            if (!part.seek()) {
                if (part.equals(first) && part.isEmpty()) {
                    first = null;
                }
            } else if (!read(part)) {
                ready.addFirst(part);
                break;
            }
        }
        passing = false;
        if (failed || budgetSpent || fetch.hasEnough()) {
            fetch.finish();
        }
        endIfDue();
    }

    /** Starts a read, unless the budget is short. */
    private boolean read(PartitionFetch part) {
        if (first == null) {
            first = part;
        }
        boolean whole = part.equals(first) && part.isEmpty();
        int wanted = part.room();
        int granted = budgetSpent ? 0 : fetch.reserve(wanted);
        if (!whole && granted < wanted && (granted == 0 || reads > 0)) {
            // The reads under way may return most of their bytes.
            fetch.refund(granted);
            budgetSpent |= reads == 0;
            return false;
        }
        reads++;
        part.read(
                granted,
                whole,
                (used, cut) -> {
                    reads--;
                    fetch.refund(granted - used);
                    if (!cut) {
                        ready.addFirst(part);
                    } else if (granted < wanted) {
                        budgetSpent = true;
                    } else {
                        // Waiting cannot add to a partition that has reached its own limit.
                        fetch.found(Math.max(1, part.room()));
                    }
                    if (!passing) {
                        pass();
                    }
                });
        return true;
    }

    void endIfDue() {
        if (ended || passing || reads > 0 || !fetch.isFinishing()) {
            return;
        }
        ended = true;
        if (timer != null) {
            timer.cancel();
        }
        if (watch != null) {
            watch.end();
        }
        parts.forEach(PartitionFetch::close);
        joined.forEach(PartitionFetch::close);
        fetch.shardEnded();
    }
}
