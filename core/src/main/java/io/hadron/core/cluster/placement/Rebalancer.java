package io.hadron.core.cluster.placement;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.LearnerChange;
import io.hadron.core.cluster.MetadataCommand.SetLearners;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.placement.Tally.Aim;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Plans the next steps that bring leaders and replicas to where they belong: replaces lost leaders,
 * empties draining nodes, replaces removed nodes, gives each stream its number of replicas, spreads
 * them over zones and racks, and evens out leaders and replicas, within each stream first. It needs
 * no memory: moves under way are visible in the metadata, so another node can continue them.
 *
 * <p>A replica moves in three steps. The new node becomes a learner. When it has caught up, a term
 * with the new set starts and recovers from the old set. When that term is established, the old
 * node deletes its data. A leader that has to leave hands over first.
 */
public final class Rebalancer {
    private final MetadataView view;
    private final Limits limits;
    private final Placement placement;
    private final LeaderPlanner leaders;
    private final PlanScope scope;
    private final DesiredSet desired;
    private final Rescues rescues;
    private final List<LearnerChange> learners = new ArrayList<>();
    private final List<GroupPair> atRest = new ArrayList<>();

    /**
     * Established partitions whose leaders may move but whose replicas may not, because a move is
     * planned already or has to wait.
     */
    private final List<GroupPair> waiting = new ArrayList<>();

    private final Copies copies;
    private int considered;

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

        private static final int LEADER_MOVES = 50;

        /** In a large cluster, a plan may move this fraction of the leaders. */
        private static final int GROUPS_PER_MOVE = 100;

        /** The limits of the cluster controller's own plans. */
        public static Limits usual(MetadataView view) {
            return new Limits(
                    COPIES,
                    Math.max(LEADER_MOVES, view.controlGroups().size() / GROUPS_PER_MOVE),
                    true,
                    true);
        }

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

    private Rebalancer(
            MetadataView view, Limits limits, InSync inSync, Usage usage, PlanMemory memory) {
        this.view = view;
        this.limits = limits;
        this.placement = new Placement(view);
        this.leaders = new LeaderPlanner(view, limits, inSync);
        this.desired = new DesiredSet(view, placement, usage);
        this.rescues = new Rescues(view, desired, leaders);
        this.scope = new PlanScope(view, memory, placement, desired, leaders);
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
        return plan(view, limits, inSync, stateBytes, new PlanMemory());
    }

    /** The same plan with less work, for a caller that plans again and again. */
    public static List<MetadataCommand> plan(
            MetadataView view,
            Limits limits,
            InSync inSync,
            Map<Long, Long> stateBytes,
            PlanMemory memory) {
        return plan(view, limits, inSync, new Usage(stateBytes, Map.of()), memory);
    }

    /**
     * The same plan within the disks of the nodes. Healing moves replicas only between disks that
     * are known.
     */
    public static List<MetadataCommand> plan(
            MetadataView view, Limits limits, InSync inSync, Usage usage, PlanMemory memory) {
        return new Rebalancer(view, limits, inSync, usage, memory).plan();
    }

    private List<MetadataCommand> plan() {
        List<GroupPair> pairs = scope.restless();
        for (GroupPair pair : pairs) {
            List<NodeId> receivers = receivers(pair);
            if (!receivers.isEmpty()) {
                copies.add(pair.leader(), receivers);
            }
        }
        pairs.forEach(this::plan);
        even();
        List<MetadataCommand> commands = new ArrayList<>();
        MetadataCommand.steps(leaders.terms()).forEach(step -> commands.add(new StartTerms(step)));
        MetadataCommand.steps(learners).forEach(step -> commands.add(new SetLearners(step)));
        return commands;
    }

    /**
     * Evens out replicas and leaders. Each stream comes first, so that no move for the totals has
     * to be undone. Replicas wait until no copy is under way, since a moving replica counts twice.
     */
    private void even() {
        if (limits.evenReplicas() && atRest.size() + waiting.size() == considered) {
            atRest.removeIf(pair -> evenReplicas(pair, Aim.STREAM));
            if (scope.hasUnevenReplicas()) {
                atRest.addAll(scope.calm());
                atRest.sort(GroupPair.ORDER);
                atRest.removeIf(pair -> evenReplicas(pair, Aim.TOTALS));
            }
        }
        atRest.addAll(waiting);
        if (limits.evenLeaders()) {
            leaders.evenLeaders(atRest, scope::calmForLeaders);
        }
    }

    private void plan(GroupPair pair) {
        StreamInfo stream = view.stream(pair.stream());
        List<NodeId> rescued =
                stream == null ? List.of() : rescues.plan(pair, stream.spec().replicas());
        if (!rescued.isEmpty()) {
            expect(pair, rescued);
            return;
        }
        boolean able = pair.mayLead(pair.leader(), pair.replicas(), pair.learners());
        boolean sleepsOn =
                pair.isDormant()
                        && stream != null
                        && desired.isInPlace(pair, stream.spec().replicas());
        if (!sleepsOn && (!able || !view.isUp(pair.leader()))) {
            leaders.replaceLeader(pair);
            return;
        }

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
        if (leaders.mustHandOver(pair, set) && leaders.handOver(pair, set)) {
            return;
        }
        approach(pair, set);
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
        long up = set.stream().filter(n -> !next.contains(n) && view.isUp(n)).count();
        if (up >= GroupPair.majority(set.size())
                || missing.size() + pair.replicas().size() == set.size()) {
            leaders.start(pair, pair.leader(), set, List.copyOf(next));
        }
    }

    private void relearn(GroupPair pair, Set<NodeId> next) {
        if (!List.copyOf(next).equals(pair.learners())) {
            learners.add(
                    new LearnerChange(pair.data().id(), pair.data().term(), List.copyOf(next)));
        }
    }

    /**
     * Counts a planned set as if it were in place, even if its copies have to wait. So no node gets
     * too many replicas, and other nodes do not stay idle.
     */
    private void expect(GroupPair pair, List<NodeId> set) {
        if (isSame(set, pair.replicas())) {
            return;
        }
        pair.replicas().forEach(node -> placement.add(pair.stream(), node, -1));
        set.forEach(node -> placement.add(pair.stream(), node, 1));
        set.forEach(node -> desired.take(pair, node));
    }

    /**
     * Moves a replica if that evens out their number. Returns true if a copy has begun or waits for
     * room.
     */
    private boolean evenReplicas(GroupPair pair, Aim aim) {
        if (!pair.learners().isEmpty()) {
            return false;
        }
        List<NodeId> set = desired.balanced(pair, aim);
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
                (pair.isEstablished() && view.isUp(pair.leader()))
                        || pair.groups().stream()
                                .allMatch(group -> GroupPair.canBeRecovered(group, view::isUp));
        return able
                ? pair.learners().stream()
                        .filter(node -> !pair.isMember(node) && view.isUp(node))
                        .filter(node -> !pair.isCaughtUp(node))
                        .toList()
                : List.of();
    }

    private static boolean isSame(List<NodeId> set, List<NodeId> other) {
        return set.size() == other.size() && set.containsAll(other);
    }
}
