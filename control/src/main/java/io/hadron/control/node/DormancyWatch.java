package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.PartitionDormancy;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.DormancyCommand.Idle;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.DormantMark;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicationInput;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Marks the unused partitions that this node leads, and wakes the dormant ones that need a leader.
 * Every replica compares its logs with the mark. A committed write that has overtaken the mark is
 * on a majority, so one of the remaining replicas finds it. Thread-safe.
 */
final class DormancyWatch {
    private static final int SWEEPS_PER_IDLE_TIME = 10;
    private static final long LONGEST_PERIOD_MS = 30_000;

    /** A partition wakes this many periods before its work is due. */
    private static final int PERIODS_AHEAD = 4;

    private static final int SLICE = 256;

    private final NodeId self;
    private final NodeGroups.Controller controller;
    private final Partitions partitions;
    private final DormancyRequests requests;
    private final AtomicBoolean recheckQueued = new AtomicBoolean();
    private volatile @Nullable MetadataView directed;
    private volatile long session;
    private volatile long afterMs;
    private volatile boolean closed;

    DormancyWatch(NodeId self, NodeGroups.Controller controller, Partitions partitions) {
        this.self = self;
        this.controller = controller;
        this.partitions = partitions;
        this.requests = new DormancyRequests(controller);
    }

    /** Starts the sweeps. Without them this node wakes all partitions that it holds. */
    void start(long idleMs) {
        afterMs = idleMs;
        if (idleMs > 0) {
            controller.timer().schedule(periodMs(), this::tick);
        }
    }

    private long periodMs() {
        return Math.clamp(afterMs / SWEEPS_PER_IDLE_TIME, 1, LONGEST_PERIOD_MS);
    }

    /** Notes that the events up to this view are in the inboxes of the shards. */
    void directed(MetadataView view, long ownSession) {
        session = ownSession;
        directed = view;
    }

    void wake(long group) {
        requests.wake(group);
    }

    void close() {
        closed = true;
    }

    private void tick() {
        if (!closed) {
            controller.timer().schedule(periodMs(), this::tick);
            sweep();
        }
    }

    /** Sweeps at once, because a node has come or gone, or the clock has jumped. */
    void recheck() {
        if (afterMs > 0 && recheckQueued.compareAndSet(false, true)) {
            controller
                    .timer()
                    .schedule(
                            1,
                            () -> {
                                recheckQueued.set(false);
                                sweep();
                            });
        }
    }

    private void sweep() {
        MetadataView view = directed;
        if (closed || view == null || view.featureLevel() < FeatureLevel.JOURNAL) {
            return;
        }
        IdleSearch search = requests.isMarking() ? null : new IdleSearch(view, partitions, afterMs);
        Map<Shard, List<StreamController>> byShard = new LinkedHashMap<>();
        partitions
                .all()
                .forEach(each ->
                        byShard.computeIfAbsent(each.shard(), _ -> new ArrayList<>()).add(each));
        byShard.forEach((shard, own) ->
                shard.execute(() -> sweep(shard, own.iterator(), search, new ArrayList<>())));
    }

    private void sweep(
            Shard shard,
            Iterator<StreamController> rest,
            @Nullable IdleSearch search,
            List<Idle> found) {
        for (int i = 0; i < SLICE && rest.hasNext(); i++) {
            StreamController partition = rest.next();
            Idle idle =
                    check(partition.log().group()) || search == null
                            ? null
                            : search.check(partition);
            if (idle != null) {
                found.add(idle);
            }
        }
        if (rest.hasNext()) {
            shard.schedule(1, () -> shard.execute(() -> sweep(shard, rest, search, found)));
        } else if (search != null) {
            search.commands(self, session, found).forEach(requests::mark);
        }
    }

    /**
     * Wakes a dormant partition that needs a leader. Returns true if it is dormant. On its shard.
     */
    boolean check(long id) {
        MetadataView view = controller.metadata().get();
        ControlGroup data = view.controlGroup(new ControlGroupId(id));
        StreamController partition = partitions.peek(id);
        if (data == null || partition == null || !data.isDormant()) {
            return false;
        }
        ConsumerController consumers = partitions.consumersOf(id);
        ControlGroup rider =
                consumers == null
                        ? null
                        : view.controlGroup(new ControlGroupId(consumers.log().group()));
        boolean agrees = agrees(partition.log(), data);
        long consumersEnd = consumers == null ? 0 : consumers.log().endOffset();
        if (consumers != null && rider != null) {
            agrees &= agrees(consumers.log(), rider) && consumers.gaveUp() == null;
        }
        if (!agrees
                || partition.dormancy().hasTombstones()
                || isDue(view, data, partition)
                || (partition.isServing() && partition.dormancy().idleMs(consumersEnd) < afterMs)) {
            requests.wake(id);
        }
        return true;
    }

    /** A restarted replica learns the commit from the mark, since no leader may tell it. */
    private static boolean agrees(ReplicaLog log, ControlGroup group) {
        DormantMark mark = group.dormant();
        if (mark != null && log.committedEnd() < mark.end()) {
            log.step(new ReplicationInput.CommitRecorded(group.term(), mark.end()));
        }
        return PartitionDormancy.agrees(log, group);
    }

    private boolean isDue(MetadataView view, ControlGroup group, StreamController partition) {
        long dueMs = Objects.requireNonNull(group.dormant()).dueMs();
        return afterMs == 0
                || (dueMs < partition.clock().wallMs() + PERIODS_AHEAD * periodMs()
                        && Dormancy.contact(view, group).equals(self));
    }
}
