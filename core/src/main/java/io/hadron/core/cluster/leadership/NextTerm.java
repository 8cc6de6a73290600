package io.hadron.core.cluster.leadership;

import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The terms that a node may ask for, after the current term of a control group. A method returns
 * null if the current term has to go on.
 */
public record NextTerm(MetadataView view, ControlGroup now) {
    /** Null if {@code term} is not the current one: requests that refer to it are outdated. */
    public static @Nullable NextTerm after(MetadataView view, ControlGroupId group, long term) {
        ControlGroup now = view.controlGroup(group);
        return now == null || now.term() != term ? null : new NextTerm(view, now);
    }

    /**
     * The term that a leader asks for when it cannot establish its own.
     *
     * @param leader a replica that is known to be able to lead, or null to keep the leader
     */
    public @Nullable TermChange ledBy(@Nullable NodeId leader) {
        if (leader == null) {
            // A restarted leader asks for this, but a dormant partition waits for its first use.
            return now.isDormant() ? null : TermChange.leader(now, now.leader());
        }
        if (!now.countsForRecovery(leader)) {
            return null;
        }
        if (now.counts(leader)) {
            return TermChange.leader(now, leader);
        }
        // Only a replica that is about to leave can lead, so the last established set returns.
        return TermChange.after(now, leader, now.establishedReplicas(), now.learners());
    }

    /** The same leader and replicas, with a replica that lost data as a learner. */
    public @Nullable TermChange withLearner(NodeId replica) {
        if (!now.counts(replica) || now.leader().equals(replica)) {
            return null;
        }
        return TermChange.after(now, now.leader(), now.replicas(), learnersWith(replica));
    }

    /**
     * A replica whose copy is damaged becomes a learner, and another replica leads. Null if too few
     * others have a sound copy: a damaged copy is better than none. Half of the replicas are enough
     * for a consumer log, which is short, and useless once it cannot be read.
     */
    public @Nullable TermChange withoutCopyOf(NodeId replica) {
        List<NodeId> others = soundWithout(replica);
        int size = now.replicas().size();
        int needed = now.kind() == ControlGroupKind.SCC ? (size + 1) / 2 : size / 2 + 1;
        if (!now.replicas().contains(replica) || others.size() < needed) {
            return null;
        }
        NodeId leader = others.contains(now.leader()) ? now.leader() : others.getFirst();
        return TermChange.after(now, leader, now.replicas(), learnersWith(replica));
    }

    /** The other replicas that have a sound copy and are up. */
    public List<NodeId> soundWithout(NodeId replica) {
        return now.replicas().stream()
                .filter(node -> !node.equals(replica))
                .filter(node -> now.counts(node) && now.countsForRecovery(node))
                .filter(view::isUp)
                .toList();
    }

    /** Another leader in place of one that gave up. Null if another node leads already. */
    public @Nullable TermChange ledByAnotherThan(NodeId leader) {
        return now.leader().equals(leader) ? LeaderChoice.another(view, now) : null;
    }

    private List<NodeId> learnersWith(NodeId replica) {
        TreeSet<NodeId> learners = new TreeSet<>(now.learners());
        learners.add(replica);
        return List.copyOf(learners);
    }
}
