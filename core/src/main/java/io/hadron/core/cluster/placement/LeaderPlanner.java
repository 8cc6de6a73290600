package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.Rebalancer.InSync;
import io.hadron.core.cluster.placement.Rebalancer.Limits;
import io.hadron.core.cluster.placement.Tally.Gain;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.ObjectId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the leaders in one plan of the {@link Rebalancer}, and collects the terms to start. Each
 * choice takes the earlier ones into account.
 */
final class LeaderPlanner {
    private final MetadataView view;
    private final Limits limits;
    private final InSync inSync;
    private final LeaderSpread spread;
    private final List<TermChange> terms = new ArrayList<>();
    private int leaderMoves;

    LeaderPlanner(MetadataView view, Limits limits, InSync inSync) {
        this.view = view;
        this.limits = limits;
        this.inSync = inSync;
        this.spread = new LeaderSpread(view);
    }

    List<TermChange> terms() {
        return terms;
    }

    void start(GroupPair pair, NodeId leader, List<NodeId> set, List<NodeId> next) {
        terms.add(TermChange.after(pair.data(), leader, set, next));
        spread.move(pair.stream(), pair.leader(), leader);
    }

    /**
     * Replaces a leader that is down or does not count by another member that is up. If the current
     * set has none and is not established, the last established set returns.
     */
    void replaceLeader(GroupPair pair) {
        List<NodeId> able = pair.leaders(view::isUp);
        List<NodeId> sound =
                able.stream().filter(node -> !inSync.hasFailed(pair.data(), node)).toList();
        NodeId next = spread.least(pair.stream(), sound.isEmpty() ? able : sound);
        List<NodeId> set = pair.replicas();
        if (next == null && !pair.isEstablished()) {
            set = pair.data().establishedReplicas();
            List<NodeId> former = set;
            next =
                    spread.least(
                            pair.stream(),
                            set.stream()
                                    .filter(n -> pair.mayLead(n, former, pair.learners()))
                                    .filter(view::isUp)
                                    .toList());
        }
        if (next != null) {
            start(pair, next, set, pair.learners());
        }
    }

    boolean mustHandOver(GroupPair pair, List<NodeId> set) {
        return !set.contains(pair.leader()) || isDraining(pair.leader());
    }

    /** Moves a leader that has to leave. Returns true if the replicas have to wait for that. */
    boolean handOver(GroupPair pair, List<NodeId> set) {
        List<NodeId> able = pair.leaders(node -> takesLeaders(node, false) && isInSync(pair, node));
        List<NodeId> staying = able.stream().filter(set::contains).toList();
        if (staying.isEmpty() && !isDraining(pair.leader())) {
            return false; // every other leader would have to leave too
        }
        NodeId next = spread.least(pair.stream(), staying.isEmpty() ? able : staying);
        if (next == null || next.equals(pair.leader())) {
            return false;
        }
        if (leaderMoves < limits.leaderMoves()) {
            leaderMoves++;
            start(pair, next, pair.replicas(), pair.learners());
        }
        return true;
    }

    /** Evens out the leaders of these partitions, within each stream first. */
    void evenLeaders(List<GroupPair> atRest) {
        Map<ObjectId, List<GroupPair>> streams = new TreeMap<>();
        for (GroupPair pair : atRest) {
            streams.computeIfAbsent(pair.stream(), id -> new ArrayList<>()).add(pair);
        }
        List<GroupPair> staying = new ArrayList<>();
        streams.forEach((stream, pairs) ->
                staying.addAll(evenLeaders(pairs, spread.leastOf(stream), Gain::evensStream)));
        if (leaderMoves < limits.leaderMoves()
                && staying.stream().noneMatch(this::isStreamUneven)) {
            evenLeaders(staying, spread.leastInAll(), Gain::evensTotals);
        }
    }

    /** Returns the partitions whose leaders stay. */
    private List<GroupPair> evenLeaders(
            List<GroupPair> pairs, Comparator<NodeId> least, Predicate<Gain> worth) {
        LeaderQueue queue = new LeaderQueue(pairs, least);
        List<GroupPair> staying = new ArrayList<>();
        for (GroupPair pair = queue.next(); pair != null; pair = queue.next()) {
            if (!evenLeader(pair, worth)) {
                staying.add(pair);
            }
        }
        return staying;
    }

    /** Returns whether the leader moves. */
    private boolean evenLeader(GroupPair pair, Predicate<Gain> worth) {
        if (leaderMoves >= limits.leaderMoves()) {
            return false;
        }
        NodeId next = better(pair, node -> isInSync(pair, node), worth);
        if (next == null) {
            return false;
        }
        leaderMoves++;
        start(pair, next, pair.replicas(), pair.learners());
        return true;
    }

    /**
     * True if another leader would make the stream more even, now or when that replica is in sync.
     */
    private boolean isStreamUneven(GroupPair pair) {
        return better(pair, node -> !inSync.hasFailed(pair.data(), node), Gain::evensStream)
                != null;
    }

    private @Nullable NodeId better(
            GroupPair pair, Predicate<NodeId> wanted, Predicate<Gain> worth) {
        if (!hasWorthyMove(pair, worth)) {
            return null;
        }
        List<NodeId> able = pair.leaders(node -> takesLeaders(node, true) && wanted.test(node));
        NodeId next = spread.least(pair.stream(), able);
        boolean moves = next != null && worth.test(spread.gain(pair.stream(), pair.leader(), next));
        return moves ? next : null;
    }

    /**
     * Comes before any question about replication lag. Other nodes must answer those questions, and
     * cannot do so in time for all partitions of a large cluster.
     */
    private boolean hasWorthyMove(GroupPair pair, Predicate<Gain> worth) {
        for (NodeId node : pair.replicas()) {
            if (worth.test(spread.gain(pair.stream(), pair.leader(), node))) {
                return true;
            }
        }
        return false;
    }

    private boolean takesLeaders(NodeId id, boolean wantedOnly) {
        NodeInfo node = view.node(id);
        return node != null
                && node.isUp()
                && (wantedOnly ? node.isUsable() : node.mode() != NodeMode.DRAINING);
    }

    private boolean isInSync(GroupPair pair, NodeId node) {
        return node.equals(pair.leader())
                || pair.groups().stream().allMatch(group -> inSync.test(group, node));
    }

    private boolean isDraining(NodeId id) {
        NodeInfo node = view.node(id);
        return node != null && node.mode() == NodeMode.DRAINING;
    }
}
