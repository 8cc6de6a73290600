package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.Rebalancer.InSync;
import io.hadron.core.cluster.placement.Rebalancer.Limits;
import io.hadron.core.cluster.placement.Tally.Aim;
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
import java.util.function.Supplier;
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
    private final Tally led;
    private final List<TermChange> terms = new ArrayList<>();
    private int leaderMoves;

    LeaderPlanner(MetadataView view, Limits limits, InSync inSync) {
        this.view = view;
        this.limits = limits;
        this.inSync = inSync;
        this.spread = new LeaderSpread(view);
        this.led = spread.tally();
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
        if (next == null && !pair.isEstablished() && pair.mayReturn(view)) {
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
        if (mayMove()) {
            leaderMoves++;
            start(pair, next, pair.replicas(), pair.learners());
        }
        return true;
    }

    /**
     * Evens out the leaders of these partitions, within each stream first.
     *
     * @param others further partitions that may move for the totals; their streams are even
     */
    void evenLeaders(List<GroupPair> atRest, Supplier<List<GroupPair>> others) {
        Map<ObjectId, List<GroupPair>> streams = new TreeMap<>();
        for (GroupPair pair : atRest) {
            streams.computeIfAbsent(pair.stream(), id -> new ArrayList<>()).add(pair);
        }
        List<GroupPair> staying = new ArrayList<>();
        streams.forEach((stream, pairs) ->
                staying.addAll(
                        mayMove()
                                        && pairs.stream()
                                                .anyMatch(pair -> hasWorthyMove(pair, Aim.STREAM))
                                ? evenStream(stream, pairs)
                                : pairs));
        if (mayMove() && !hasEvenTotals() && staying.stream().noneMatch(this::isStreamUneven)) {
            staying.addAll(others.get());
            staying.sort(Comparator.comparing(GroupPair::stream));
            evenTotals(staying);
        }
    }

    private boolean mayMove() {
        return leaderMoves < limits.leaderMoves();
    }

    private boolean hasEvenTotals() {
        int least = leastTotal();
        return view.nodes().stream()
                .allMatch(node -> !node.isUp() || led.total(node.id()) - least < Tally.UNEVEN);
    }

    private int leastTotal() {
        return view.nodes().stream()
                .filter(node -> node.isUp() && node.isUsable())
                .mapToInt(node -> led.total(node.id()))
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    Tally tally() {
        return led;
    }

    private void evenTotals(List<GroupPair> pairs) {
        int least = leastTotal();
        LeaderQueue queue = new LeaderQueue(pairs, spread.leastInAll());
        for (GroupPair pair = queue.next();
                pair != null && mayMove() && led.total(pair.leader()) - least >= Tally.UNEVEN;
                pair = queue.next()) {
            if (evenLeader(pair, Aim.TOTALS)) {
                queue.reorder();
            }
        }
    }

    /** Returns the partitions whose leaders stay. */
    private List<GroupPair> evenStream(ObjectId stream, List<GroupPair> pairs) {
        LeaderQueue queue = new LeaderQueue(pairs, spread.leastOf(stream));
        List<GroupPair> staying = new ArrayList<>();
        for (GroupPair pair = queue.next(); pair != null; pair = queue.next()) {
            if (evenLeader(pair, Aim.STREAM)) {
                queue.reorder();
            } else {
                staying.add(pair);
            }
        }
        return staying;
    }

    /** Returns whether the leader moves. */
    private boolean evenLeader(GroupPair pair, Aim aim) {
        if (!mayMove()) {
            return false;
        }
        NodeId next = better(pair, node -> isInSync(pair, node), aim);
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
        return better(pair, node -> !inSync.hasFailed(pair.data(), node), Aim.STREAM) != null;
    }

    private @Nullable NodeId better(GroupPair pair, Predicate<NodeId> wanted, Aim aim) {
        if (!hasWorthyMove(pair, aim)) {
            return null;
        }
        List<NodeId> able = pair.leaders(node -> takesLeaders(node, true) && wanted.test(node));
        NodeId next = spread.least(pair.stream(), able);
        boolean moves = next != null && led.serves(aim, pair.stream(), pair.leader(), next);
        return moves ? next : null;
    }

    /**
     * Comes before any question about replication lag. Other nodes must answer those questions, and
     * cannot do so in time for all partitions of a large cluster.
     */
    boolean hasWorthyMove(GroupPair pair, Aim aim) {
        if (pair.isDormant()) {
            return false; // its leader has no load
        }
        for (NodeId node : pair.replicas()) {
            if (led.serves(aim, pair.stream(), pair.leader(), node) && takesLeaders(node, true)) {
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
