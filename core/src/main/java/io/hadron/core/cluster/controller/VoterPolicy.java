package io.hadron.core.cluster.controller;

import io.hadron.core.cluster.controller.ControllerMember.MemberRole;
import io.hadron.core.cluster.placement.Domains;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the voters of the cluster controller: one in a cluster of one or two nodes, three from
 * three nodes on, five from five nodes on, in different zones and racks if possible. Returns one
 * change at a time, computed from the current state. Each change that spreads voters lowers their
 * crowding, so the changes come to an end.
 */
final class VoterPolicy {
    /** A listener can be promoted if it lags by at most this many log entries. */
    private static final long CLOSE = 1_000;

    /** The most voters that the controller supports. */
    private static final int MOST = 5;

    private VoterPolicy() {}

    /** The number of voters in a cluster of this size. */
    static int voters(int nodes) {
        return nodes >= 5 ? MOST : nodes >= 3 ? 3 : 1;
    }

    /**
     * The next change, or null if the voters are right.
     *
     * @param lostLong nodes that have been down for so long that they are replaced as voters
     * @param calm whether no node has come or gone for a while, so that voters may be spread
     */
    static @Nullable VoterStep next(
            Collection<NodeInfo> nodes,
            List<ControllerMember> members,
            Set<NodeId> lostLong,
            boolean calm) {
        Map<NodeId, NodeInfo> known = new TreeMap<>();
        nodes.forEach(node -> known.put(node.id(), node));
        boolean replaced =
                members.stream()
                        .anyMatch(m -> m.role() == MemberRole.VOTER && known.containsKey(m.node()));
        // A removed node leads until another voter can: it may have been the only one. If several
        // nodes were removed, the one that lags most is first: it may be off, and the others are
        // then needed for a majority.
        Optional<ControllerMember> removed =
                members.stream()
                        .filter(m -> !known.containsKey(m.node()))
                        .filter(m -> replaced || !m.leader())
                        .max(Comparator.comparingLong(m -> m.lag() < 0 ? Long.MAX_VALUE : m.lag()));
        if (removed.isPresent()) {
            return new VoterStep.Remove(removed.get().node());
        }
        VoterStep located = locate(members, known);
        if (located != null) {
            return located;
        }
        return new Seats(members, known).next(lostLong, calm);
    }

    private static @Nullable VoterStep locate(
            List<ControllerMember> members, Map<NodeId, NodeInfo> known) {
        for (ControllerMember member : members) {
            NodeInfo node = known.get(member.node());
            if (node != null
                    && !member.leader()
                    && node.isUp()
                    && !node.controllerAddress().isEmpty()
                    && !node.controllerAddress().equals(member.address())) {
                return new VoterStep.Locate(node.id(), node.controllerAddress());
            }
        }
        return null;
    }

    /** The voters, and the listeners that can replace them. */
    private static final class Seats {
        private final List<ControllerMember> voters;
        private final List<NodeId> able;
        private final Domains domains;
        private final int wanted;
        private final boolean allUp;

        Seats(List<ControllerMember> members, Map<NodeId, NodeInfo> known) {
            voters =
                    members.stream()
                            .filter(m -> m.role() == MemberRole.VOTER)
                            .filter(m -> known.containsKey(m.node()))
                            .toList();
            able =
                    members.stream()
                            .filter(m -> m.role() == MemberRole.LISTENER)
                            .filter(m -> isUp(known.get(m.node())))
                            .filter(m -> m.lag() >= 0 && m.lag() <= CLOSE)
                            .map(ControllerMember::node)
                            .sorted()
                            .toList();
            domains = new Domains(known::get);
            wanted = voters((int) known.values().stream().filter(n -> n.session() > 0).count());
            allUp = voters.stream().allMatch(voter -> isUp(known.get(voter.node())));
        }

        @Nullable VoterStep next(Set<NodeId> lostLong, boolean calm) {
            if (voters.size() < wanted) {
                return able.isEmpty() ? null : new VoterStep.Promote(apartFrom(nodes(voters)));
            }
            for (ControllerMember voter : voters) {
                boolean lost = lostLong.contains(voter.node()) && !voter.leader();
                if (lost && voters.size() > 1 && (!able.isEmpty() || voters.size() > wanted)) {
                    return new VoterStep.Demote(voter.node());
                }
            }
            if (voters.size() > wanted) {
                return voters.stream()
                        .filter(voter -> !voter.leader())
                        .min(
                                Comparator.comparingInt(
                                                (ControllerMember v) -> crowding(without(v)))
                                        .thenComparing(
                                                ControllerMember::node, Comparator.reverseOrder()))
                        .map(voter -> (VoterStep) new VoterStep.Demote(voter.node()))
                        .orElse(null);
            }
            return calm && allUp && !able.isEmpty() ? spread() : null;
        }

        /**
         * Replaces the voter whose replacement lowers the crowding most. This is the first of two
         * steps; the second one follows from the state after it.
         */
        private @Nullable VoterStep spread() {
            int least = crowding(nodes(voters));
            VoterStep best = null;
            for (ControllerMember voter : voters) {
                List<NodeId> others = without(voter);
                NodeId next = apartFrom(others);
                int crowding = crowding(others) + domains.crowdingOf(next, others);
                if (!voter.leader() && crowding < least) {
                    least = crowding;
                    // An extra voter is safer than a missing one, so promote first unless five
                    // vote.
                    best =
                            voters.size() < MOST
                                    ? new VoterStep.Promote(next)
                                    : new VoterStep.Demote(voter.node());
                }
            }
            return best;
        }

        private int crowding(List<NodeId> nodes) {
            return domains.crowding(nodes);
        }

        private List<NodeId> without(ControllerMember voter) {
            return nodes(voters.stream().filter(other -> !other.equals(voter)).toList());
        }

        /** The listener that adds least to the crowding; the lowest id if several do. */
        private NodeId apartFrom(List<NodeId> others) {
            return able.stream()
                    .min(Comparator.comparingInt(node -> domains.crowdingOf(node, others)))
                    .orElseThrow();
        }

        private static List<NodeId> nodes(List<ControllerMember> members) {
            return members.stream().map(ControllerMember::node).toList();
        }
    }

    private static boolean isUp(@Nullable NodeInfo node) {
        return node != null && node.isUp();
    }
}
