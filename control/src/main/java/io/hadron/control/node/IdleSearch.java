package io.hadron.control.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.schedule.ScheduleEvents;
import io.hadron.control.stream.PartitionTier;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.DormancyCommand.Idle;
import io.hadron.core.cluster.DormancyCommand.MarkDormant;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.DormantMark;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One search for the partitions that this node may mark as dormant. Each partition is checked on
 * its shard.
 */
final class IdleSearch {
    private final MetadataView view;
    private final Partitions partitions;
    private final long afterMs;
    private final Set<ControlGroupId> scheduled;

    /**
     * @param view metadata whose events the shards have received before this search
     */
    IdleSearch(MetadataView view, Partitions partitions, long afterMs) {
        this.view = view;
        this.partitions = partitions;
        this.afterMs = afterMs;
        this.scheduled =
                view.schedules().stream()
                        .map(schedule -> ScheduleEvents.partition(view, schedule).id())
                        .collect(Collectors.toSet());
    }

    /** Returns null unless the partition has been fit for a mark during the whole idle time. */
    @Nullable Idle check(StreamController partition) {
        ReplicaLog log = partition.log();
        GroupPair pair =
                partition.isServing() ? GroupPair.of(view, new ControlGroupId(log.group())) : null;
        if (pair == null || pair.isDormant()) {
            return null;
        }
        ConsumerController consumers = partitions.consumersOf(log.group());
        PartitionTier tier = partition.tier();
        long dueMs =
                Math.min(
                        consumers == null ? DormantMark.NEVER : consumers.idleUntilMs(),
                        tier == null ? DormantMark.NEVER : tier.quietUntilMs());
        if (!mayRest(pair, partition)
                || !partition.dormancy().isQuiet()
                || (consumers == null && pair.consumers() != null)
                || dueMs < partition.clock().wallMs() + afterMs) {
            partition.dormancy().touch();
            return null;
        }
        long consumersEnd = consumers == null ? 0 : consumers.log().endOffset();
        return partition.dormancy().idleMs(consumersEnd) < afterMs
                ? null
                : new Idle(pair.data().id(), log.term(), log.endOffset(), consumersEnd, dueMs);
    }

    /** Links, schedules and the broker's own writers run where their partitions have a leader. */
    private boolean mayRest(GroupPair pair, StreamController partition) {
        return pair.isEstablished()
                && pair.learners().isEmpty()
                && pair.replicas().stream().allMatch(this::takesLeaders)
                && !partition.spec().isMirror()
                && !partition.log().isMirrorTerm()
                && !scheduled.contains(pair.data().id())
                && !partition.place().name().namespace().equals(NamespaceName.SYSTEM);
    }

    /**
     * The balancer moves no dormant leader, so it gets the idle time to bring leaders back first.
     */
    private boolean takesLeaders(NodeId id) {
        NodeInfo node = view.node(id);
        return node != null && node.isUp() && node.isUsable();
    }

    List<MarkDormant> commands(NodeId self, long session, List<Idle> found) {
        return MetadataCommand.steps(found).stream()
                .map(step -> new MarkDormant(self, session, view.schemaVersion(), step))
                .toList();
    }
}
