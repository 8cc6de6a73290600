package io.hadron.simulation.cluster;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.core.cluster.controller.ControllerMember.MemberRole;
import io.hadron.core.cluster.controller.VoterChanges;
import io.hadron.core.cluster.controller.VoterStep;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The members of the controller's consensus group. The product's rules decide which nodes vote. The
 * consensus itself is not simulated, but it needs a majority of the voters.
 */
final class Voters {

    private final TreeMap<NodeId, MemberRole> members = new TreeMap<>();
    private VoterChanges changes = new VoterChanges();

    /** Starts like a newly founded cluster: the first node votes, all others are listeners. */
    Voters(List<NodeId> nodes) {
        nodes.forEach(node -> members.put(node, MemberRole.LISTENER));
        members.put(nodes.getFirst(), MemberRole.VOTER);
    }

    /** Starts the observation anew, because another node leads the controller. */
    void newLeader() {
        changes = new VoterChanges();
    }

    /** The periodic check by the controller's leader: promotes, demotes or removes one member. */
    void review(MetadataView view, NodeId leader, Predicate<NodeId> alive, long nowMs) {
        Collection<NodeInfo> nodes = view.nodes();
        nodes.forEach(node -> members.putIfAbsent(node.id(), MemberRole.LISTENER));
        changes.observe(nodes, nowMs);
        List<ControllerMember> now =
                members.entrySet().stream()
                        .map(member ->
                                new ControllerMember(
                                        member.getKey(),
                                        "",
                                        member.getValue(),
                                        member.getKey().equals(leader),
                                        alive.test(member.getKey()) ? 0 : 1))
                        .toList();
        var before = new TreeMap<>(members);
        switch (changes.next(nodes, now, nowMs)) {
            case VoterStep.Promote(NodeId node) -> members.put(node, MemberRole.VOTER);
            case VoterStep.Demote(NodeId node) -> members.put(node, MemberRole.LISTENER);
            case VoterStep.Remove(NodeId node) -> members.remove(node);
            case VoterStep.Locate _ -> {}
            case null -> {}
        }
        if (!isMajority(alive)) {
            members.clear(); // the new voters never commit the change
            members.putAll(before);
        }
    }

    boolean isMember(NodeId node) {
        return members.containsKey(node);
    }

    boolean votes(NodeId node) {
        return members.get(node) == MemberRole.VOTER;
    }

    /** Whether these nodes include a majority of the voters. */
    boolean isMajority(Predicate<NodeId> nodes) {
        List<NodeId> voters = members.keySet().stream().filter(this::votes).toList();
        return 2 * voters.stream().filter(nodes).count() > voters.size();
    }

    @Override
    public String toString() {
        return "members of the controller: " + members;
    }

    /**
     * Whether the number of voters is final and all removed nodes have left the consensus group.
     */
    boolean areSettled(MetadataView view) {
        long voters = members.keySet().stream().filter(this::votes).count();
        int nodes = view.nodes().size();
        return voters == (nodes >= 5 ? 5 : nodes >= 3 ? 3 : 1)
                && members.keySet().stream().allMatch(node -> view.node(node) != null);
    }
}
