package io.hadron.core.model;

import io.hadron.core.tier.TierRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A replicated log with a leader. Only a committed metadata command starts a term, and a term has
 * exactly one leader and one replica set.
 *
 * <p>A term is <i>established</i> when its leader has recovered the log and may serve. The next
 * term recovers from the replicas of the last established term.
 *
 * <p>A <i>learner</i> receives the log but counts neither for a majority nor as a source of
 * recovery. It is either a node that is to become a member, or a member that has lost data which it
 * had acknowledged. The majority is always that of the whole replica set, learners included.
 *
 * @param stream the stream that the group's partition belongs to
 * @param replicas the members of the term
 * @param term the current term; starts at 1, only grows, and is unrelated to Raft's terms
 * @param establishedTerm the last established term, which the next leader must find in the
 *     recovered logs; 0 = no term was established, or the logs need not contain it
 * @param establishedReplicas the replica set of the last established term; empty = no term was
 *     established
 * @param learners members that do not count, and nodes that are to become members; ascending
 * @param caughtUp learners that hold all committed entries, as the leader of this term reported;
 *     ascending
 * @param leaving nodes that no longer belong to the group but have not yet confirmed that they
 *     deleted its data; ascending
 * @param losses the terms before which committed entries may be missing, oldest first
 * @param dormant null unless the partition is dormant; any change of term or learners ends that
 * @param start of a dense partition: the records below this offset were deleted on request
 * @param tier null until the partition begins to use the tier
 * @param unsure members of the last established set that may have lost their last write, so that
 *     their logs cannot prove that an entry was never committed; ascending. The next established
 *     term ends the doubt, since a majority has stored its start
 */
public record ControlGroup(
        ControlGroupId id,
        ControlGroupKind kind,
        ObjectId stream,
        int partition,
        List<NodeId> replicas,
        NodeId leader,
        long term,
        long establishedTerm,
        List<NodeId> establishedReplicas,
        List<NodeId> learners,
        List<NodeId> caughtUp,
        List<NodeId> leaving,
        List<LogLoss> losses,
        @Nullable DormantMark dormant,
        long start,
        @Nullable TierRow tier,
        List<NodeId> unsure) {
    /** The largest number of nodes that may hold the data of a group at once. */
    public static final int MAX_HOLDERS = 15;

    /** A forced recovery of the cluster controller skips this many terms. */
    public static final long SKIPPED_TERMS = 1_000_000;

    public ControlGroup {
        replicas = distinct(replicas);
        // One list for both sets saves heap on every node.
        establishedReplicas =
                establishedReplicas.equals(replicas) ? replicas : distinct(establishedReplicas);
        learners = ascending(learners);
        caughtUp = ascending(caughtUp);
        leaving = ascending(leaving);
        unsure = ascending(unsure);
        losses = List.copyOf(losses);
        Range.check("partition", partition, 0, StreamSpec.MAX_PARTITIONS - 1);
        Range.check("replicas", replicas.size(), 1, StreamSpec.MAX_REPLICAS);
        Range.check("learners", learners.size(), 0, MAX_HOLDERS - replicas.size());
        Range.check("term", term, 1, Long.MAX_VALUE);
        Range.check("start", start, 0, Long.MAX_VALUE);
        Range.check("establishedTerm", establishedTerm, 0, term);
        if (!replicas.contains(leader)) {
            throw new IllegalArgumentException("leader " + leader + " is not in " + replicas);
        }
        if (establishedReplicas.isEmpty() && establishedTerm > 0) {
            throw new IllegalArgumentException("an established term needs a replica set");
        }
        if (!learners.containsAll(caughtUp)) {
            throw new IllegalArgumentException(
                    caughtUp + " are not all among the learners " + learners);
        }
    }

    /** Creates a group in its first term, led by the first replica. */
    public static ControlGroup created(
            ControlGroupId id,
            ControlGroupKind kind,
            ObjectId stream,
            int partition,
            List<NodeId> replicas) {
        return new ControlGroup(
                id,
                kind,
                stream,
                partition,
                replicas,
                replicas.getFirst(),
                1,
                0,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                0,
                null,
                List.of());
    }

    /**
     * Skips ahead by the given number of terms, with the same leader, replicas and learners. Used
     * when metadata was lost: commands in the lost part may have started the skipped terms with
     * other leaders.
     */
    public ControlGroup passOver(long terms) {
        return with(
                replicas,
                leader,
                Math.addExact(term, terms),
                establishedTerm,
                establishedReplicas,
                learners,
                List.of());
    }

    /** Starts the next term with the given leader, members and learners. */
    public ControlGroup startTerm(
            NodeId newLeader, List<NodeId> members, List<NodeId> newLearners) {
        return with(
                members,
                newLeader,
                Math.addExact(term, 1),
                establishedTerm,
                establishedReplicas,
                newLearners,
                List.of());
    }

    /** Marks the current term as established. */
    public ControlGroup established() {
        return with(replicas, leader, term, term, replicas, learners, caughtUp)
                .withUnsure(List.of());
    }

    /** Replaces the learners within the same term. */
    public ControlGroup withLearners(Collection<NodeId> next) {
        List<NodeId> left = caughtUp.stream().filter(next::contains).toList();
        return with(
                replicas,
                leader,
                term,
                establishedTerm,
                establishedReplicas,
                List.copyOf(next),
                left);
    }

    /** Records, within the same term, that this learner holds all committed entries. */
    public ControlGroup withCaughtUp(NodeId learner) {
        List<NodeId> more = new ArrayList<>(caughtUp);
        more.add(learner);
        return with(replicas, leader, term, establishedTerm, establishedReplicas, learners, more);
    }

    /**
     * Starts the next term with the survivor as the only replica, when the majority of the
     * established replicas is lost for good. The survivor may have missed the last established
     * term, so its log is accepted as it is; it must only have one.
     */
    public ControlGroup forced(NodeId survivor) {
        return forced(survivor, List.of(survivor));
    }

    /** As above, with several survivors. The leader takes the best of their logs. */
    public ControlGroup forced(NodeId newLeader, List<NodeId> survivors) {
        List<NodeId> established = wasEstablished() ? survivors : List.of();
        return with(
                        survivors,
                        newLeader,
                        Math.addExact(term, 1),
                        Math.min(establishedTerm, 1),
                        established,
                        List.of(),
                        List.of())
                .withUnsure(List.of());
    }

    public ControlGroup withUnsure(List<NodeId> nodes) {
        return nodes.equals(unsure)
                ? this
                : inSameTerm(leaving, losses, dormant, start, tier, nodes);
    }

    /**
     * Starts the next term on the same node, which holds the only copy, after its machine crashed.
     * The log is accepted as it is, even if it is empty: writes that were not synced may be lost,
     * and no other node has them.
     */
    public ControlGroup resumed() {
        return with(
                replicas,
                leader,
                Math.addExact(term, 1),
                0,
                establishedReplicas,
                List.of(),
                List.of());
    }

    /**
     * Removes a node from {@link #leaving}, because it confirmed the deletion of the data or was
     * itself removed.
     */
    public ControlGroup withoutLeaving(NodeId node) {
        List<NodeId> left = leaving.stream().filter(n -> !n.equals(node)).toList();
        return inSameTerm(left, losses, dormant, start, tier, unsure);
    }

    /** Records that the current term follows a loss, if the feature level can store that. */
    public ControlGroup afterLoss(int featureLevel, long timeMs) {
        return featureLevel < FeatureLevel.SURVIVAL
                ? this
                : inSameTerm(leaving, LogLoss.add(losses, term, timeMs), null, start, tier, unsure);
    }

    /** Sets or removes the mark of a dormant partition, within the same term. */
    public ControlGroup withDormant(@Nullable DormantMark mark) {
        return inSameTerm(leaving, losses, mark, start, tier, unsure);
    }

    public ControlGroup withStart(long offset) {
        return inSameTerm(leaving, losses, dormant, offset, tier, unsure);
    }

    public ControlGroup withTier(@Nullable TierRow row) {
        return inSameTerm(leaving, losses, dormant, start, row, unsure);
    }

    /** Whether the tier holds records of this partition that are not deleted. */
    public boolean hasPacks() {
        return tier != null && tier.hasPacks();
    }

    private ControlGroup inSameTerm(
            List<NodeId> left,
            List<LogLoss> lost,
            @Nullable DormantMark mark,
            long newStart,
            @Nullable TierRow row,
            List<NodeId> doubting) {
        return new ControlGroup(
                id,
                kind,
                stream,
                partition,
                replicas,
                leader,
                term,
                establishedTerm,
                establishedReplicas,
                learners,
                caughtUp,
                left,
                lost,
                mark,
                newStart,
                row,
                doubting);
    }

    public boolean isDormant() {
        return dormant != null;
    }

    /** Whether the current term's leader may serve. */
    public boolean isEstablished() {
        return establishedTerm == term;
    }

    /** Whether any term was ever established. Before that, the group has no data to lose. */
    public boolean wasEstablished() {
        return !establishedReplicas.isEmpty();
    }

    /** Whether the node is a member and not a learner. */
    public boolean counts(NodeId node) {
        return replicas.contains(node) && !learners.contains(node);
    }

    /** Whether the next term may recover from this node. */
    public boolean countsForRecovery(NodeId node) {
        return establishedReplicas.contains(node) && !learners.contains(node);
    }

    /** Returns all nodes that must keep the group's data, ascending. */
    public List<NodeId> holders() {
        TreeSet<NodeId> all = new TreeSet<>(replicas);
        all.addAll(establishedReplicas);
        all.addAll(learners);
        return List.copyOf(all);
    }

    /** Whether the node must keep the group's data. */
    public boolean isHeldBy(NodeId node) {
        return replicas.contains(node)
                || establishedReplicas.contains(node)
                || learners.contains(node);
    }

    private ControlGroup with(
            List<NodeId> members,
            NodeId newLeader,
            long newTerm,
            long newEstablishedTerm,
            List<NodeId> newEstablished,
            List<NodeId> newLearners,
            List<NodeId> newCaughtUp) {
        TreeSet<NodeId> left = new TreeSet<>(leaving);
        left.addAll(learners);
        if (!members.containsAll(replicas) || !members.containsAll(establishedReplicas)) {
            left.addAll(holders());
        }
        members.forEach(left::remove);
        newEstablished.forEach(left::remove);
        newLearners.forEach(left::remove);
        return new ControlGroup(
                id,
                kind,
                stream,
                partition,
                members,
                newLeader,
                newTerm,
                newEstablishedTerm,
                newEstablished,
                newLearners,
                newCaughtUp,
                List.copyOf(left),
                losses,
                null,
                start,
                tier,
                unsure);
    }

    private static List<NodeId> distinct(List<NodeId> nodes) {
        for (int i = 1; i < nodes.size(); i++) {
            if (nodes.indexOf(nodes.get(i)) < i) {
                throw new IllegalArgumentException("a node is named twice: " + nodes);
            }
        }
        return List.copyOf(nodes);
    }

    private static List<NodeId> ascending(List<NodeId> nodes) {
        return nodes.isEmpty() ? List.of() : List.copyOf(new TreeSet<>(nodes));
    }
}
