package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeState;
import io.hadron.core.model.ObjectId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Remembers where earlier plans of the {@link Rebalancer} found nothing to do, so that a plan looks
 * only at streams that have changed or have work left. A plan is the same with and without it. Not
 * thread-safe.
 */
public final class PlanMemory {
    /** Streams that may need a move for their own sake. All others are <i>calm</i>. */
    final SortedSet<ObjectId> restless = new TreeSet<>();

    /** True if no replica of any stream can move for the totals. */
    boolean evenReplicas;

    /** True if no leader of any stream can move for the totals. */
    boolean evenLeaders;

    long looks;
    private @Nullable MetadataView known;

    /** How often the last plan looked at a partition. */
    public long looks() {
        return looks;
    }

    /** Forgets all findings that may not hold in this view. */
    void moveTo(MetadataView view) {
        MetadataView before = known;
        known = null; // stays so if this method fails
        looks = 0;
        if (before == null || !follow(before, view)) {
            view.streams().forEach(stream -> restless.add(stream.id()));
            evenReplicas = false;
            evenLeaders = false;
        }
        known = view;
    }

    /** Returns false after a change that may concern every stream. */
    private boolean follow(MetadataView before, MetadataView view) {
        MetadataView.Difference changed = view.notIn(before);
        if (view.nodes().size() != before.nodes().size()
                || !view.healing().equals(before.healing())) {
            return false;
        }
        for (NodeInfo node : changed.nodes()) {
            NodeInfo was = before.node(node.id());
            if (was == null
                    || !was.withState(NodeState.DOWN).equals(node)
                    || view.healing().givesUp(node)) {
                return false;
            }
            // A lost node takes no moves, so only the streams that it leads have new work.
            GroupPair.ledBy(view, List.of(node.id())).forEach(pair -> restless.add(pair.stream()));
        }
        changed.streams().forEach(stream -> restless.add(stream.id()));
        boolean sameSize = view.controlGroups().size() == before.controlGroups().size();
        evenReplicas &= sameSize;
        evenLeaders &= sameSize;
        for (ControlGroup group : changed.controlGroups()) {
            ControlGroup was = before.controlGroup(group.id());
            if (was != null && group.tier() != null && was.withTier(group.tier()).equals(group)) {
                continue; // an upload moves nothing
            }
            restless.add(group.stream());
            boolean sameSet = was != null && was.replicas().equals(group.replicas());
            evenReplicas &= sameSet;
            evenLeaders &=
                    was != null
                            && sameSet
                            && was.leader().equals(group.leader())
                            && (group.isDormant() || !was.isDormant());
        }
        return true;
    }
}
