package io.hadron.core.cluster.leadership;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.MetadataCommand.NewLeader;
import io.hadron.core.cluster.MetadataCommand.NodesLost;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.LeaderSpread;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses new leaders when a leader is lost: the counted member that is up and has the longest log,
 * so that it has nothing to copy. Equal candidates share the partitions evenly. Every choice is
 * safe, since a leader recovers before it serves; this choice makes the recovery short.
 */
public final class LeaderChoice {
    private LeaderChoice() {}

    /** The end of a log. Logs are compared by the term of their last entry first. */
    public record LogEnd(long lastTerm, long end) implements Comparable<LogEnd> {
        public static final LogEnd UNKNOWN = new LogEnd(-1, -1);

        @Override
        public int compareTo(LogEnd other) {
            int byTerm = Long.compare(lastTerm, other.lastTerm);
            return byTerm != 0 ? byTerm : Long.compare(end, other.end);
        }
    }

    /**
     * The commands that mark nodes as down and name leaders for their partitions. Partitions in use
     * come first, in commands of their own. A partition without a counted member that is up keeps
     * its leader.
     *
     * @param survey the ends of the logs on the remaining nodes; may be incomplete
     * @param inUse control groups that clients write to
     */
    public static List<NodesLost> commands(
            MetadataView view,
            Collection<LostNode> lost,
            Map<NodeId, Map<ControlGroupId, LogEnd>> survey,
            Set<ControlGroupId> inUse) {
        TreeSet<NodeId> gone = new TreeSet<>();
        lost.forEach(node -> gone.add(node.node()));
        List<LostNode> nodes = List.copyOf(lost);
        List<NodesLost> commands = new ArrayList<>();
        for (List<NewLeader> leaders : inUseFirst(view, choose(view, gone, survey), inUse)) {
            MetadataCommand.steps(leaders)
                    .forEach(step -> commands.add(new NodesLost(nodes, step)));
        }
        return commands.isEmpty() ? List.of(new NodesLost(nodes, List.of())) : commands;
    }

    /**
     * Splits new leaders into those of partitions in use and the others; leaves out an empty part.
     * Leaders begin to serve when their whole command is applied, so a small first command shortens
     * the pause for clients.
     *
     * @param inUse control groups of partitions or of their consumers
     */
    public static List<List<NewLeader>> inUseFirst(
            MetadataView view, List<NewLeader> leaders, Set<ControlGroupId> inUse) {
        List<NewLeader> busy = new ArrayList<>();
        List<NewLeader> resting = new ArrayList<>();
        for (NewLeader leader : leaders) {
            (isInUse(view, leader, inUse) ? busy : resting).add(leader);
        }
        return Stream.of(busy, resting).filter(part -> !part.isEmpty()).toList();
    }

    /** Returns true if clients use the partition of the new leader, or a consumer group on it. */
    public static boolean isInUse(MetadataView view, NewLeader leader, Set<ControlGroupId> inUse) {
        GroupPair pair = GroupPair.of(view, leader.group());
        return pair != null && pair.groups().stream().anyMatch(group -> inUse.contains(group.id()));
    }

    /** New leaders for the awake partitions that lost nodes lead, where there is a candidate. */
    public static List<NewLeader> choose(
            MetadataView view,
            Collection<NodeId> lost,
            Map<NodeId, Map<ControlGroupId, LogEnd>> survey) {
        LeaderSpread spread = new LeaderSpread(view);
        List<NewLeader> chosen = new ArrayList<>();
        for (GroupPair pair : GroupPair.awakeLedBy(view, lost)) {
            List<NodeId> able = pair.leaders(node -> view.isUp(node) && !lost.contains(node));
            NodeId next = spread.least(pair.stream(), furthest(pair, able, survey));
            if (next != null) {
                spread.move(pair.stream(), pair.leader(), next);
                chosen.add(new NewLeader(pair.data().id(), pair.data().term(), next));
            }
        }
        return chosen;
    }

    /**
     * New terms for partitions whose leader is up but does not reach enough members to recover or
     * commit, while another member does. If no current member does, a member of the last
     * established set may lead, and that set returns.
     *
     * @param connected whether two different nodes reach each other
     */
    public static List<MetadataCommand.TermChange> cutOff(
            MetadataView view, BiPredicate<NodeId, NodeId> connected) {
        return cutOff(view, connected, view.nodes().stream().map(NodeInfo::id).toList());
    }

    /**
     * The same, without a look at partitions that cannot be affected.
     *
     * @param suspects at least one end of each missing connection between nodes that are up
     */
    public static List<MetadataCommand.TermChange> cutOff(
            MetadataView view, BiPredicate<NodeId, NodeId> connected, Collection<NodeId> suspects) {
        List<ControlGroup> affected = new ArrayList<>(view.unsettledControlGroups());
        suspects.forEach(node -> affected.addAll(view.controlGroupsOn(node)));
        affected.removeIf(ControlGroup::isDormant);
        LeaderSpread spread = new LeaderSpread(view);
        Reach reach = new Reach(view, connected);
        List<MetadataCommand.TermChange> changes = new ArrayList<>();
        for (GroupPair pair : GroupPair.containing(view, affected)) {
            if (!view.isUp(pair.leader()) || reach.goesOn(pair)) {
                continue;
            }
            List<NodeId> able =
                    pair.leaders(node -> view.isUp(node) && reach.couldLead(pair, node));
            boolean same = !able.isEmpty();
            NodeId next =
                    spread.least(
                            pair.stream(), same ? able : pair.rescuers(pair.groups(), reach::from));
            if (next != null && (same || pair.mayReturn(view))) {
                spread.move(pair.stream(), pair.leader(), next);
                ControlGroup data = pair.data();
                changes.add(
                        MetadataCommand.TermChange.after(
                                data,
                                next,
                                same ? data.replicas() : data.establishedReplicas(),
                                data.learners()));
            }
        }
        return changes;
    }

    /**
     * The next term of a control group whose leader cannot lead it, or null if no other member can
     * at present.
     */
    public static MetadataCommand.@Nullable TermChange another(
            MetadataView view, ControlGroup group) {
        GroupPair pair = GroupPair.of(view, group.id());
        if (pair == null) {
            return null;
        }
        List<NodeId> able = pair.leaders(node -> view.isUp(node) && !node.equals(group.leader()));
        NodeId next = new LeaderSpread(view).least(pair.stream(), able);
        return next == null ? null : MetadataCommand.TermChange.leader(group, next);
    }

    /** Decides whether a leader reaches enough members. */
    private record Reach(MetadataView view, BiPredicate<NodeId, NodeId> connected) {
        /** Whether the present leader can recover, if it still has to, and commit. */
        boolean goesOn(GroupPair pair) {
            Predicate<NodeId> reached = from(pair.leader());
            return pair.groups().stream()
                    .allMatch(group ->
                            GroupPair.canBeHeld(group, reached)
                                    && (group.isEstablished()
                                            || GroupPair.canBeRecovered(group, reached)));
        }

        /** Whether a node could recover and commit as the leader. */
        boolean couldLead(GroupPair pair, NodeId node) {
            Predicate<NodeId> reached = from(node);
            return pair.groups().stream()
                    .allMatch(group ->
                            GroupPair.canBeHeld(group, reached)
                                    && GroupPair.canBeRecovered(group, reached));
        }

        private Predicate<NodeId> from(NodeId leader) {
            return node -> view.isUp(node) && (node.equals(leader) || connected.test(leader, node));
        }
    }

    /** The candidates with the longest known logs. */
    static List<NodeId> furthest(
            GroupPair pair, List<NodeId> able, Map<NodeId, Map<ControlGroupId, LogEnd>> survey) {
        List<NodeId> best = able;
        for (ControlGroup group : pair.groups()) {
            LogEnd most = LogEnd.UNKNOWN;
            for (NodeId node : best) {
                LogEnd end = end(survey, node, group);
                most = end.compareTo(most) > 0 ? end : most;
            }
            LogEnd furthest = most;
            best = best.stream().filter(n -> end(survey, n, group).equals(furthest)).toList();
        }
        return best;
    }

    static LogEnd end(
            Map<NodeId, Map<ControlGroupId, LogEnd>> survey, NodeId node, ControlGroup group) {
        return survey.getOrDefault(node, Map.of()).getOrDefault(group.id(), LogEnd.UNKNOWN);
    }
}
