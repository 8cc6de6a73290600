package io.hadron.control.compaction;

import io.hadron.control.session.BufferPool;
import io.hadron.control.session.OutOfBuffersException;
import io.hadron.control.stream.Compaction;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.StreamController;
import io.hadron.core.compaction.PassPlan;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cleans the compacted partitions of a node, one pass at a time, in the order in which they became
 * due. Thread-safe.
 */
public final class Cleaner {
    private static final Logger LOG = LoggerFactory.getLogger(Cleaner.class);

    /** After each failure in a row, a replica sits out twice as many checks, up to this number. */
    private static final int LONGEST_PAUSE = 128;

    /** One copy of a compacted partition. Only its shard changes the fields. */
    static final class Replica {
        final StreamController partition;
        final Compaction compaction;
        private boolean queued;
        private int pause;
        private int checksToSkip;
        private volatile long uncleanedBytes;

        private Replica(StreamController partition) {
            this.partition = partition;
            this.compaction = partition.compaction();
        }
    }

    private final Executor thread;
    private final LongConsumer pace;
    private final BufferPool memory;
    private final CleanerSizes sizes;
    private final Map<Compaction, Replica> replicas = new ConcurrentHashMap<>();
    private final LongAdder passes = new LongAdder();
    private final LongAdder readBytes = new LongAdder();
    private final LongAdder freedBytes = new LongAdder();

    /** The first replica is being cleaned. The cleaner's thread only. */
    private final Deque<Replica> queue = new ArrayDeque<>();

    /**
     * Creates a cleaner.
     *
     * @param thread runs one task at a time, and may block. It gets no task before a pass is due
     * @param pace gets the size of each read on that thread, and may wait
     * @param memory provides the map of each pass
     */
    public Cleaner(Executor thread, LongConsumer pace, BufferPool memory, CleanerSizes sizes) {
        this.thread = thread;
        this.pace = pace;
        this.memory = memory;
        this.sizes = sizes;
    }

    /**
     * Moves the marks of a partition, and queues a pass if one is due. The node calls this
     * regularly, on the partition's shard.
     */
    public void check(StreamController partition) {
        partition.shard().checkThread();
        if (!partition.spec().isEverCompacted() || !partition.compaction().isActive()) {
            return;
        }
        Replica replica =
                replicas.computeIfAbsent(
                        partition.compaction(),
                        compaction -> {
                            compaction.onClose(() -> replicas.remove(compaction));
                            return new Replica(partition);
                        });
        replica.compaction.tick();
        if (replica.checksToSkip > 0) {
            replica.checksToSkip--;
        } else {
            queueIfDue(replica);
        }
    }

    private void queueIfDue(Replica replica) {
        replica.uncleanedBytes = replica.compaction.uncleanedBytes();
        if (replica.queued) {
            return;
        }
        if (replica.compaction.plan(sizes.leastDirtyBytes()) == null) {
            replica.compaction.setFailure(null);
            return;
        }
        replica.queued = true;
        thread.execute(() -> {
            queue.add(replica);
            if (queue.size() == 1) {
                startFirst();
            }
        });
    }

    private void startFirst() {
        Replica replica = queue.peek();
        if (replica != null) {
            replica.partition.shard().execute(() -> prepare(replica));
        }
    }

    private void prepare(Replica replica) {
        PassPlan plan = replica.compaction.plan(sizes.leastDirtyBytes());
        if (plan == null) {
            ended(replica, () -> {});
        } else {
            replica.compaction.prepare(plan, () -> thread.execute(() -> start(replica, plan)));
        }
    }

    private void start(Replica replica, PassPlan plan) {
        try {
            new Pass(this, replica, plan).start();
        } catch (OutOfBuffersException | OutOfMemoryError e) {
            ended(replica, () -> failed(replica, e));
        }
    }

    /**
     * Goes on with the next replica. The action runs on the shard, unless the copy is gone or
     * unfit.
     */
    void ended(Replica replica, Runnable onShard) {
        replica.partition
                .shard()
                .execute(() -> {
                    thread.execute(() -> {
                        queue.remove();
                        startFirst();
                    });
                    replica.queued = false;
                    if (replica.compaction.isActive()) {
                        onShard.run();
                    }
                });
    }

    void finished(Replica replica) {
        passes.increment();
        replica.pause = 0;
        replica.compaction.setFailure(null);
        queueIfDue(replica);
    }

    void failed(Replica replica, Throwable cause) {
        PartitionPlace place = replica.partition.place();
        String why = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        if (!why.equals(replica.compaction.failure())) {
            LOG.error(
                    "the compaction of {}/{} has failed, and will be tried again",
                    place.name(),
                    place.index(),
                    cause);
        }
        replica.compaction.setFailure(why);
        replica.pause = Math.clamp(2L * replica.pause, 1, LONGEST_PAUSE);
        replica.checksToSkip = replica.pause;
    }

    void read(long bytes) {
        readBytes.add(bytes);
        pace.accept(bytes);
    }

    void freed(long bytes) {
        freedBytes.add(Math.max(0, bytes));
    }

    Executor thread() {
        return thread;
    }

    BufferPool memory() {
        return memory;
    }

    CleanerSizes sizes() {
        return sizes;
    }

    public long passes() {
        return passes.sum();
    }

    public long readBytes() {
        return readBytes.sum();
    }

    public long freedBytes() {
        return freedBytes.sum();
    }

    public long uncleanedBytes() {
        return replicas.values().stream().mapToLong(replica -> replica.uncleanedBytes).sum();
    }

    /** The number of replicas whose last pass has failed. */
    public long failing() {
        return replicas.keySet().stream()
                .filter(compaction -> compaction.failure() != null)
                .count();
    }
}
