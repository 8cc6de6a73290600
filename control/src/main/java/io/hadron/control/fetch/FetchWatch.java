package io.hadron.control.fetch;

import io.hadron.control.shard.Shard;
import io.hadron.control.stream.PartitionReader;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.wire.Failure;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Watches the idle partitions of one reader from one {@link MultiPartitionFetch} to the next, so
 * that a fetch need not name them. A partition that a fetch has left at its end, without a batch or
 * a failure, rests here until it changes. It then joins the running fetch, or else the next one.
 * The fetches of a watch must not overlap. Thread-safe.
 */
public final class FetchWatch {

    private final Map<Shard, OnShard> shards = new ConcurrentHashMap<>();
    private final Map<Long, Resting> byGroup = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** Returns true if the partition will join a fetch by itself. Ask between fetches. */
    public boolean holds(long group) {
        return byGroup.containsKey(group);
    }

    /** Stops watching a partition, if it rests here. Call between fetches. */
    public void drop(long group) {
        Resting resting = byGroup.remove(group);
        if (resting != null) {
            resting.partition.shard().execute(resting::leave);
        }
    }

    /** Drops all partitions, and ends the wait of a running fetch. */
    public void close() {
        closed = true;
        shards.forEach((shard, part) -> shard.execute(part::clear));
    }

    Set<Shard> shards() {
        return shards.keySet();
    }

    OnShard on(Shard shard) {
        return shards.computeIfAbsent(shard, _ -> new OnShard());
    }

    /** The number of partitions that wait for the next fetch. It may be outdated at once. */
    int changed() {
        return shards.values().stream().mapToInt(part -> part.changedCount).sum();
    }

    /** The watch's partitions on one shard. Shard thread only. */
    final class OnShard {
        private final Set<Resting> idle = new LinkedHashSet<>();
        private final Set<Resting> changed = new LinkedHashSet<>();
        private volatile int changedCount;
        private @Nullable ShardFetch running;

        /** Hands the changed partitions to the fetch, now and until {@link #end}. */
        void begin(ShardFetch fetch) {
            running = fetch;
            changed.forEach(resting -> resting.join(fetch));
            changed.clear();
            changedCount = 0;
            if (closed) {
                fetch.hurry();
            }
        }

        void end() {
            running = null;
        }

        void rest(StreamController partition, MultiPartitionFetch.Wanted wanted) {
            if (!closed) {
                Resting resting = new Resting(this, partition, wanted);
                idle.add(resting);
                byGroup.put(wanted.group(), resting);
                partition.watchers().awaitData(resting);
            }
        }

        private void changed(Resting resting) {
            if (!idle.remove(resting)) {
                return;
            }
            if (running != null) {
                resting.join(running);
            } else {
                changed.add(resting);
                changedCount = changed.size();
            }
        }

        private void clear() {
            List.copyOf(idle).forEach(Resting::leave);
            changed.clear();
            if (running != null) {
                running.hurry();
            }
        }
    }

    private final class Resting implements PartitionReader {
        private final OnShard owner;
        private final StreamController partition;
        private final MultiPartitionFetch.Wanted wanted;

        Resting(OnShard owner, StreamController partition, MultiPartitionFetch.Wanted wanted) {
            this.owner = owner;
            this.partition = partition;
            this.wanted = wanted;
        }

        @Override
        public void dataArrived() {
            owner.changed(this);
        }

        /** The fetch finds the failure itself, unless the partition serves again by then. */
        @Override
        public void failed(Failure failure) {
            owner.changed(this);
        }

        void join(ShardFetch fetch) {
            byGroup.remove(wanted.group(), this);
            fetch.join(partition, wanted);
        }

        void leave() {
            if (owner.idle.remove(this)) {
                partition.watchers().stopWaiting(this);
            } else {
                owner.changed.remove(this);
            }
        }
    }
}
