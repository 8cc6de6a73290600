package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.Tally.Aim;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Selects the partitions for one plan of the {@link Rebalancer}, and keeps its {@link PlanMemory}.
 * All findings ignore heaps and replication lag, which change without the metadata.
 */
final class PlanScope {
    private final MetadataView view;
    private final PlanMemory memory;
    private final Placement placement;
    private final DesiredSet desired;
    private final LeaderPlanner leaders;
    private boolean widened;

    PlanScope(
            MetadataView view,
            PlanMemory memory,
            Placement placement,
            DesiredSet desired,
            LeaderPlanner leaders) {
        this.view = view;
        this.memory = memory;
        this.placement = placement;
        this.desired = desired;
        this.leaders = leaders;
    }

    /**
     * The partitions of all streams that are not calm. Call it before the first move is planned.
     */
    List<GroupPair> restless() {
        memory.moveTo(view);
        List<GroupPair> found = new ArrayList<>();
        for (ObjectId id : List.copyOf(memory.restless)) {
            StreamInfo stream = view.stream(id);
            List<GroupPair> pairs = pairs(id);
            if (stream == null || pairs.stream().allMatch(pair -> isCalm(pair, stream))) {
                memory.restless.remove(id);
                release(id);
            } else {
                found.addAll(pairs);
            }
        }
        found.sort(GroupPair.ORDER);
        return found;
    }

    private boolean isCalm(GroupPair pair, StreamInfo stream) {
        return pair.isEstablished()
                && (pair.isDormant() || view.isUp(pair.leader()))
                && desired.isInPlace(pair, stream.spec().replicas())
                && !desired.isUneven(pair, Aim.STREAM)
                && !leaders.hasWorthyMove(pair, Aim.STREAM);
    }

    /** Returns true if a replica may have to move for the totals. */
    boolean hasUnevenReplicas() {
        if (placement.hasEvenTotals()) {
            return false;
        }
        if (placement.isChanged()) {
            return true;
        }
        memory.evenReplicas =
                memory.evenReplicas || none(pair -> desired.isUneven(pair, Aim.TOTALS));
        return !memory.evenReplicas;
    }

    /** The {@link #calm} partitions, if a leader may have to move for the totals. */
    List<GroupPair> calmForLeaders() {
        if (widened || leaders.tally().isChanged()) {
            return calm();
        }
        memory.evenLeaders =
                memory.evenLeaders || none(pair -> leaders.hasWorthyMove(pair, Aim.TOTALS));
        return memory.evenLeaders ? List.of() : calm();
    }

    /** The partitions of the calm streams at the first call, and none at later calls. */
    List<GroupPair> calm() {
        List<GroupPair> found = new ArrayList<>();
        if (!widened) {
            widened = true;
            view.streams().stream()
                    .filter(stream -> !memory.restless.contains(stream.id()))
                    .forEach(stream -> found.addAll(pairs(stream.id())));
        }
        return found;
    }

    private boolean none(Predicate<GroupPair> test) {
        for (StreamInfo stream : view.streams()) {
            if (pairs(stream.id()).stream().anyMatch(test)) {
                return false;
            }
            release(stream.id());
        }
        return true;
    }

    private List<GroupPair> pairs(ObjectId stream) {
        List<GroupPair> pairs = GroupPair.ofStream(view, stream);
        memory.looks += pairs.size();
        return pairs;
    }

    private void release(ObjectId stream) {
        placement.release(stream);
        leaders.tally().release(stream);
    }
}
