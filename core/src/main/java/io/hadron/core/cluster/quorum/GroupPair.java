package io.hadron.core.cluster.quorum;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.ObjectId;
import io.hadron.core.replication.QuorumMath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The control group of a partition and that of its consumers, if there is one. Both have the same
 * members, leader and learners, and change them together. Each has its own term.
 */
public record GroupPair(ControlGroup data, @Nullable ControlGroup consumers) {
    /**
     * By the id of the partition's control group. Choices of leaders and replicas depend on this
     * order.
     */
    public static final Comparator<GroupPair> ORDER =
            Comparator.comparing(pair -> pair.data().id());

    /** The pair that a control group belongs to, or null if there is none. */
    public static @Nullable GroupPair of(MetadataView view, ControlGroupId id) {
        ControlGroup group = view.controlGroup(id);
        if (group == null) {
            return null;
        }
        ControlGroup data =
                view.controlGroup(ControlGroupKind.SPC, group.stream(), group.partition());
        return data == null ? null : of(view, data);
    }

    /** The pair of a partition's control group. */
    static GroupPair of(MetadataView view, ControlGroup data) {
        return new GroupPair(
                data, view.controlGroup(ControlGroupKind.SCC, data.stream(), data.partition()));
    }

    /** The pairs of which a node holds data or still has to delete some, in {@link #ORDER}. */
    public static List<GroupPair> on(MetadataView view, NodeId node) {
        return containing(view, view.controlGroupsOn(node));
    }

    /** The pairs that these nodes lead, in {@link #ORDER}. */
    public static List<GroupPair> ledBy(MetadataView view, Collection<NodeId> nodes) {
        return ledBy(view, nodes, _ -> true);
    }

    /** As {@link #ledBy}, without the dormant ones. */
    public static List<GroupPair> awakeLedBy(MetadataView view, Collection<NodeId> nodes) {
        return ledBy(view, nodes, group -> !group.isDormant());
    }

    private static List<GroupPair> ledBy(
            MetadataView view, Collection<NodeId> nodes, Predicate<ControlGroup> wanted) {
        List<ControlGroup> led = new ArrayList<>();
        for (NodeId node : nodes) {
            for (ControlGroup group : view.controlGroupsOn(node)) {
                if (group.kind() == ControlGroupKind.SPC
                        && group.leader().equals(node)
                        && wanted.test(group)) {
                    led.add(group);
                }
            }
        }
        return containing(view, led);
    }

    /** The pairs of these control groups, each once, in {@link #ORDER}. */
    public static List<GroupPair> containing(MetadataView view, Collection<ControlGroup> groups) {
        List<ControlGroup> partitions = new ArrayList<>(groups.size());
        for (ControlGroup group : groups) {
            ControlGroup data =
                    group.kind() == ControlGroupKind.SPC
                            ? group
                            : view.controlGroup(
                                    ControlGroupKind.SPC, group.stream(), group.partition());
            if (data != null) {
                partitions.add(data);
            }
        }
        partitions.sort(Comparator.comparing(ControlGroup::id));
        List<GroupPair> pairs = new ArrayList<>();
        for (ControlGroup data : partitions) {
            if (pairs.isEmpty() || !pairs.getLast().data().id().equals(data.id())) {
                pairs.add(of(view, data));
            }
        }
        return pairs;
    }

    /** The pairs of a stream, by partition. */
    public static List<GroupPair> ofStream(MetadataView view, ObjectId stream) {
        List<ControlGroup> consumers = view.controlGroupsOf(ControlGroupKind.SCC, stream);
        List<GroupPair> pairs = new ArrayList<>();
        for (ControlGroup data : view.controlGroupsOf(ControlGroupKind.SPC, stream)) {
            pairs.add(
                    new GroupPair(
                            data, consumers.isEmpty() ? null : consumers.get(data.partition())));
        }
        return pairs;
    }

    public List<ControlGroup> groups() {
        return consumers == null ? List.of(data) : List.of(data, consumers);
    }

    /** The control group of the pair that has this id. */
    public ControlGroup member(ControlGroupId id) {
        return consumers != null && consumers.id().equals(id) ? consumers : data;
    }

    public ObjectId stream() {
        return data.stream();
    }

    public NodeId leader() {
        return data.leader();
    }

    public List<NodeId> replicas() {
        return data.replicas();
    }

    public List<NodeId> learners() {
        return data.learners();
    }

    public boolean isDormant() {
        return data.isDormant();
    }

    public boolean isEstablished() {
        return data.isEstablished() && (consumers == null || consumers.isEstablished());
    }

    /** Whether no term was ever established, so that no data can be lost. */
    public boolean isNew() {
        return !data.wasEstablished() && (consumers == null || !consumers.wasEstablished());
    }

    public boolean isHeldBy(NodeId node) {
        return data.isHeldBy(node) || (consumers != null && consumers.isHeldBy(node));
    }

    /** Whether the node counts and is the only holder of both control groups. */
    public boolean countsAlone(NodeId node) {
        return groups().stream()
                .allMatch(group -> group.holders().equals(List.of(node)) && group.counts(node));
    }

    /** Whether the node is a member of the current or of the last established set. */
    public boolean isMember(NodeId node) {
        return groups().stream()
                .anyMatch(group ->
                        group.replicas().contains(node)
                                || group.establishedReplicas().contains(node));
    }

    /** Whether the learner has caught up with both control groups. */
    public boolean isCaughtUp(NodeId learner) {
        return groups().stream().allMatch(group -> group.caughtUp().contains(learner));
    }

    /** Whether both control groups may recover from this node. */
    boolean countsForRecovery(NodeId node) {
        return (!data.wasEstablished() || data.countsForRecovery(node))
                && (consumers == null
                        || !consumers.wasEstablished()
                        || consumers.countsForRecovery(node));
    }

    /**
     * Whether the node may lead a term with these members: it must count, and at least one of the
     * two control groups must be able to recover from it. One is enough because the two are
     * established one after the other: their last established sets can differ and have no member in
     * common. A recovery always asks a majority of the right set, whichever node leads it.
     */
    public boolean mayLead(NodeId node, Collection<NodeId> members, Collection<NodeId> learners) {
        return members.contains(node)
                && !learners.contains(node)
                && (isNew()
                        || data.countsForRecovery(node)
                        || (consumers != null && consumers.countsForRecovery(node)));
    }

    /**
     * The members that may lead the next term of the same set. Members from which both control
     * groups can recover are preferred.
     */
    public List<NodeId> leaders(Predicate<NodeId> wanted) {
        return preferred(
                replicas().stream()
                        .filter(node -> mayLead(node, replicas(), learners()))
                        .filter(wanted)
                        .toList());
    }

    /**
     * Returns false if a healing partition must finish its move instead of returning to the last
     * established set. Its consumer log has moved already, and would be copied back to a disk that
     * nobody has checked. That log needs a majority of the new set in either case.
     */
    public boolean mayReturn(MetadataView view) {
        return consumers == null
                || data.establishedReplicas().stream().allMatch(consumers::isHeldBy)
                || replicas().stream().noneMatch(view::isGivenUp);
    }

    /**
     * The members of the last established set that could lead a new term of that set. Used when the
     * current set cannot go on.
     *
     * @param needed the control groups that the leader must be able to recover
     * @param reached for each node, the nodes that it reaches, itself included if it is up
     */
    public List<NodeId> rescuers(
            List<ControlGroup> needed, Function<NodeId, Predicate<NodeId>> reached) {
        List<NodeId> before = data.establishedReplicas();
        return before.stream()
                .filter(node -> mayLead(node, before, learners()))
                .filter(node -> {
                    Predicate<NodeId> there = reached.apply(node);
                    return there.test(node)
                            && canBeHeld(before, learners(), there)
                            && needed.stream().allMatch(group -> canBeRecovered(group, there));
                })
                .toList();
    }

    /**
     * The nodes from which both control groups can recover, since they have least to copy; all
     * nodes if there is none.
     */
    public List<NodeId> preferred(List<NodeId> able) {
        List<NodeId> best = able.stream().filter(this::countsForRecovery).toList();
        return best.isEmpty() ? able : best;
    }

    /**
     * Whether a term cannot be established without this learner. Such a learner counts as soon as
     * it holds the beginning of the term, because that follows everything that was committed
     * before.
     */
    public static boolean needs(ControlGroup group, NodeId learner) {
        return group.replicas().contains(learner)
                && counted(group.replicas(), group.learners()) < majority(group.replicas().size());
    }

    /**
     * Whether enough members of the last established set are up for a recovery: a majority, or all
     * counted members if these are fewer but still meet every majority.
     */
    public static boolean canBeRecovered(ControlGroup group, Predicate<NodeId> isUp) {
        List<NodeId> from = group.establishedReplicas();
        int counted = counted(from, group.learners());
        int needed = Math.max(meeting(from.size()), Math.min(majority(from.size()), counted));
        return from.stream().filter(group::countsForRecovery).filter(isUp).count() >= needed
                && !lacksWitness(group, isUp);
    }

    /** True if a recovery needs a further member, because some of those that are up are unsure. */
    public static boolean lacksWitness(ControlGroup group, Predicate<NodeId> isUp) {
        if (group.unsure().isEmpty()) {
            return false;
        }
        List<NodeId> from = group.establishedReplicas();
        List<NodeId> heard = from.stream().filter(group::countsForRecovery).filter(isUp).toList();
        return !QuorumMath.hasWitnesses(
                from.size(),
                counted(from, group.learners()),
                heard.size(),
                counted(heard, group.unsure()));
    }

    /**
     * Whether enough members are up to store the beginning of a term. If the counted members are no
     * majority, learners count as soon as they have stored it; see {@link #needs}.
     */
    public static boolean canBeHeld(ControlGroup group, Predicate<NodeId> isUp) {
        return canBeHeld(group.replicas(), group.learners(), isUp);
    }

    /** The same for any set. */
    static boolean canBeHeld(
            Collection<NodeId> members, Collection<NodeId> learners, Predicate<NodeId> isUp) {
        int majority = majority(members.size());
        boolean learnersCount = counted(members, learners) < majority;
        return members.stream()
                        .filter(node -> learnersCount || !learners.contains(node))
                        .filter(isUp)
                        .count()
                >= majority;
    }

    /** The number of members that are not learners. */
    public static int counted(Collection<NodeId> members, Collection<NodeId> learners) {
        return learners.isEmpty()
                ? members.size()
                : (int) members.stream().filter(node -> !learners.contains(node)).count();
    }

    public static int majority(int size) {
        return size / 2 + 1;
    }

    /** The smallest number of members that has a node in common with every majority. */
    public static int meeting(int size) {
        return size - majority(size) + 1;
    }
}
