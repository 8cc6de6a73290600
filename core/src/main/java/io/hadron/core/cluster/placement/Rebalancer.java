package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.LearnerChange;
import io.hadron.core.cluster.MetadataCommand.SetLearners;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.Tally.Gain;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Plans the next steps that bring leaders and replicas to where they belong: replaces lost leaders,
 * empties draining nodes, replaces removed nodes, gives each stream its number of replicas, spreads
 * them over zones and racks, and evens out leaders and replicas, within each stream first. It has
 * no memory: moves under way are visible in the metadata, so another node can continue them.
 *
 * <p>A replica moves in three steps. The new node becomes a learner. When it has caught up, a term
 * with the new set starts and recovers from the old set. When that term is established, the old
 * node deletes its data. A leader that has to leave hands over first.
 */
public final class Rebalancer {
    private final MetadataView view;
    private final Limits limits;
    private final InSync inSync;
    private final Placement placement;
    private final LeaderSpread spread;
    private final HeapRoom room;
    private final DesiredSet desired;
    private final List<TermChange> terms = new ArrayList<>();
    private final List<LearnerChange> learners = new ArrayList<>();
    private final List<GroupPair> atRest = new ArrayList<>();

    /**
     * Established partitions whose leaders may move but whose replicas may not, because a move is
     * planned already or has to wait.
     */
    private final List<GroupPair> waiting = new ArrayList<>();

    private final Copies copies;
    private int considered;
    private int leaderMoves;

    /**
     * The most moves that may be under way at once.
     *
     * @param copies partitions that a node sends to new replicas; it may receive twice as many
     * @param leaderMoves leaders that one plan moves, without those of lost nodes
     * @param evenLeaders whether leaders may move only to even out their number
     * @param evenReplicas whether replicas may move only to even out their number
     */
    public record Limits(int copies, int leaderMoves, boolean evenLeaders, boolean evenReplicas) {
        /**
         * Enough to keep the disks of sender and receiver busy, and few enough for each copy to end
         * soon.
         */
        public static final int COPIES = 4;

        /** The same limits, but leaders do not move only to even out their number. */
        public Limits withLeadersAtRest() {
            return new Limits(copies, leaderMoves, false, evenReplicas);
        }
    }

    /** The replication lag, which leaders know and the metadata do not contain. */
    @FunctionalInterface
    public interface InSync {
        /**
         * Whether a replica is so close behind its leader that it can take over without a pause.
         */
        boolean test(ControlGroup group, NodeId replica);

        /** Whether a replica has failed to lead. It is chosen only if there is no other. */
        default boolean hasFailed(ControlGroup group, NodeId replica) {
            return false;
        }
    }

    private Rebalancer(MetadataView view, Limits limits, InSync inSync, HeapRoom room) {
        this.view = view;
        this.limits = limits;
        this.inSync = inSync;
        this.placement = new Placement(view);
        this.spread = new LeaderSpread(view);
        this.room = room;
        this.desired = new DesiredSet(view, placement, room);
        this.copies = new Copies(limits.copies());
    }

    /** A plan that treats all replicas as in sync. */
    public static List<MetadataCommand> plan(MetadataView view, Limits limits) {
        return plan(view, limits, (group, replica) -> true);
    }

    /**
     * The commands to send now. Empty if everything is where it belongs, or if nothing can be done
     * at present. Plan again when the commands have taken effect, and when the metadata change.
     */
    public static List<MetadataCommand> plan(MetadataView view, Limits limits, InSync inSync) {
        return plan(view, limits, inSync, Map.of());
    }

    /**
     * The same, given the heap that the state of each control group takes. No node gets a replica
     * that its heap cannot hold.
     */
    public static List<MetadataCommand> plan(
            MetadataView view, Limits limits, InSync inSync, Map<Long, Long> stateBytes) {
        return new Rebalancer(view, limits, inSync, new HeapRoom(view, stateBytes)).plan();
    }

    private List<MetadataCommand> plan() {
        List<GroupPair> pairs = GroupPair.all(view);
        for (GroupPair pair : pairs) {
            List<NodeId> receivers = receivers(pair);
            if (!receivers.isEmpty()) {
                copies.add(pair.leader(), receivers);
            }
        }
        pairs.forEach(this::plan);
        even();
        List<MetadataCommand> commands = new ArrayList<>();
        MetadataCommand.steps(terms).forEach(step -> commands.add(new StartTerms(step)));
        MetadataCommand.steps(learners).forEach(step -> commands.add(new SetLearners(step)));
        return commands;
    }

    /**
     * Evens out replicas and leaders. Each stream comes first, so that no move for the totals has
     * to be undone. Replicas wait until no copy is under way, since a moving replica counts twice.
     */
    private void even() {
        if (limits.evenReplicas() && atRest.size() + waiting.size() == considered) {
            atRest.removeIf(pair -> evenReplicas(pair, Gain::evensStream));
            atRest.removeIf(pair -> evenReplicas(pair, Gain::evensTotals));
        }
        atRest.addAll(waiting);
        if (limits.evenLeaders()) {
            evenLeaders();
        }
    }

    private void evenLeaders() {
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

    private void plan(GroupPair pair) {
        boolean able = pair.mayLead(pair.leader(), pair.replicas(), pair.learners());
        if (!able || !isUp(pair.leader())) {
            replaceLeader(pair);
            return;
        }
        StreamInfo stream = view.stream(pair.data().stream());
        if (stream == null || !pair.isEstablished()) {
            return;
        }
        considered++;
        if (desired.isInPlace(pair, stream.spec().replicas())) {
            atRest.add(pair);
            return;
        }
        List<NodeId> set = desired.of(pair, stream.spec().replicas());
        if (limits.evenReplicas() && isSame(set, pair.replicas())) {
            List<NodeId> begun = desired.begun(pair);
            set = begun == null ? set : begun;
        }
        if (mustHandOver(pair, set) && handOver(pair, set)) {
            return;
        }
        approach(pair, set);
    }

    /**
     * Replaces a leader that is down or does not count by another member that is up. If the current
     * set has none and is not established, the last established set returns.
     */
    private void replaceLeader(GroupPair pair) {
        List<NodeId> able = pair.leaders(this::isUp);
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
                                    .filter(this::isUp)
                                    .toList());
        }
        if (next != null) {
            start(pair, next, set, pair.learners());
        }
    }

    private boolean mustHandOver(GroupPair pair, List<NodeId> set) {
        return !set.contains(pair.leader()) || isDraining(pair.leader());
    }

    private boolean isDraining(NodeId id) {
        NodeInfo node = view.node(id);
        return node != null && node.mode() == NodeMode.DRAINING;
    }

    /** Moves a leader that has to leave. Returns true if the replicas have to wait for that. */
    private boolean handOver(GroupPair pair, List<NodeId> set) {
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

    private void approach(GroupPair pair, List<NodeId> wanted) {
        expect(pair, wanted);
        // A leader that no member can replace yet stays until a new member can.
        Set<NodeId> set = new LinkedHashSet<>(wanted);
        set.add(pair.leader());
        List<NodeId> missing =
                set.stream().filter(node -> !pair.replicas().contains(node)).toList();
        if (missing.stream().allMatch(pair::isCaughtUp)) {
            changeSet(pair, List.copyOf(set), missing, wanted.contains(pair.leader()));
            return;
        }
        TreeSet<NodeId> next = new TreeSet<>(pair.learners());
        next.removeIf(node -> !pair.isMember(node) && !set.contains(node));
        List<NodeId> added = missing.stream().filter(node -> !next.contains(node)).toList();
        next.addAll(
                receivers(pair).isEmpty()
                        ? copies.begin(pair.leader(), added)
                        : copies.extend(added));
        relearn(pair, next);
    }

    /**
     * Starts a term with the wanted set, whose members have all caught up. If the set is in place
     * already, removes learners that are not needed.
     */
    private void changeSet(
            GroupPair pair, List<NodeId> set, List<NodeId> missing, boolean leaderStays) {
        TreeSet<NodeId> next = new TreeSet<>(pair.learners());
        next.removeIf(node -> !pair.isMember(node));
        if (isSame(set, pair.replicas())) {
            relearn(pair, next);
            if (next.size() == pair.learners().size()) {
                (leaderStays ? atRest : waiting).add(pair);
            }
            return;
        }
        long up = set.stream().filter(n -> !next.contains(n) && isUp(n)).count();
        if (up >= GroupPair.majority(set.size())
                || missing.size() + pair.replicas().size() == set.size()) {
            start(pair, pair.leader(), set, List.copyOf(next));
        }
    }

    private void relearn(GroupPair pair, Set<NodeId> next) {
        if (!List.copyOf(next).equals(pair.learners())) {
            learners.add(
                    new LearnerChange(pair.data().id(), pair.data().term(), List.copyOf(next)));
        }
    }

    private void start(GroupPair pair, NodeId leader, List<NodeId> set, List<NodeId> next) {
        terms.add(TermChange.after(pair.data(), leader, set, next));
        spread.move(pair.stream(), pair.leader(), leader);
    }

    /**
     * Counts a planned set as if it were in place, even if its copies have to wait. So no node gets
     * too many replicas, and other nodes do not stay idle.
     */
    private void expect(GroupPair pair, List<NodeId> set) {
        pair.replicas().forEach(node -> placement.add(pair.stream(), node, -1));
        set.forEach(node -> placement.add(pair.stream(), node, 1));
        set.forEach(node -> room.take(pair, node));
    }

    /**
     * Moves a replica if that evens out their number. Returns true if a copy has begun or waits for
     * room.
     */
    private boolean evenReplicas(GroupPair pair, Predicate<Gain> worth) {
        if (!pair.learners().isEmpty()) {
            return false;
        }
        List<NodeId> set = desired.balanced(pair, worth);
        if (set == null) {
            return false;
        }
        expect(pair, set);
        List<NodeId> added = set.stream().filter(n -> !pair.replicas().contains(n)).toList();
        List<NodeId> begun = copies.begin(pair.leader(), added);
        if (begun.isEmpty()) {
            waiting.add(pair);
        } else {
            relearn(pair, new TreeSet<>(begun));
        }
        return true;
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
     * Whether another leader would make the stream more even, now or when that replica is in sync.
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

    /**
     * The learners to which the partition is being copied. None if too many members are lost, since
     * the copy may never continue. Learners that have caught up are left out: they may be waiting
     * for learners that need their room.
     */
    private List<NodeId> receivers(GroupPair pair) {
        if (pair.learners().isEmpty()) {
            return List.of();
        }
        boolean able =
                (pair.isEstablished() && isUp(pair.leader()))
                        || pair.groups().stream()
                                .allMatch(group -> GroupPair.canBeRecovered(group, this::isUp));
        return able
                ? pair.learners().stream()
                        .filter(node -> !pair.isMember(node) && isUp(node))
                        .filter(node -> !pair.isCaughtUp(node))
                        .toList()
                : List.of();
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

    private boolean isUp(NodeId id) {
        NodeInfo node = view.node(id);
        return node != null && node.isUp();
    }

    private static boolean isSame(List<NodeId> set, List<NodeId> other) {
        return set.size() == other.size() && set.containsAll(other);
    }
}
