package io.hadron.core.cluster.failure;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.leadership.LeaderChoice;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.quorum.Stranded;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds detached nodes: they reach their peers, but not the cluster controller. Such a node still
 * follows. It must not lead, since it learns of no change, and in a secured cluster soon refuses
 * clients. Not thread-safe.
 */
public final class Detachments {
    /**
     * Nodes notice the loss and the return of the whole controller within this time of each other.
     */
    static final long GRACE_MS = 12_000;

    private final Map<NodeId, Long> sinceMs = new TreeMap<>();

    /**
     * Returns the detached nodes. Call it about once a second.
     *
     * @param lost the nodes that report that they do not reach the controller
     * @param reachedByOthers true if another node reaches it
     */
    public Set<NodeId> observe(Collection<NodeId> lost, boolean reachedByOthers, long nowMs) {
        sinceMs.keySet().retainAll(reachedByOthers ? lost : List.of());
        Set<NodeId> detached = new TreeSet<>();
        for (NodeId node : lost) {
            if (reachedByOthers && nowMs - sinceMs.computeIfAbsent(node, _ -> nowMs) >= GRACE_MS) {
                detached.add(node);
            }
        }
        return detached;
    }

    /** New leaders for the partitions of detached nodes, wherever another member can take over. */
    public static List<TermChange> handOver(MetadataView view, Set<NodeId> detached) {
        return LeaderChoice.choose(view, detached, Map.of()).stream()
                .<TermChange>mapMulti((next, changes) -> {
                    GroupPair pair = GroupPair.of(view, next.group());
                    if (pair != null && !Stranded.isStuck(pair, view::isUp)) {
                        changes.accept(TermChange.leader(pair.data(), next.leader()));
                    }
                })
                .toList();
    }

    /** The dormant partitions of detached nodes. Those nodes could not wake them. */
    public static List<ControlGroupId> dormant(MetadataView view, Set<NodeId> detached) {
        return view.controlGroups().stream()
                .filter(group ->
                        group.isDormant()
                                && group.kind() == ControlGroupKind.SPC
                                && detached.contains(Dormancy.contact(view, group)))
                .map(ControlGroup::id)
                .toList();
    }
}
