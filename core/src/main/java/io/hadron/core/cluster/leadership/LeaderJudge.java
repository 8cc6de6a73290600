package io.hadron.core.cluster.leadership;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.leadership.LeaderChoice.LogEnd;
import io.hadron.core.cluster.placement.LeaderSpread;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which leaders are replaced although their nodes are up: leaders that do not get their
 * terms established in time, while a majority is up and another member could lead. Such a replica
 * may have stopped, may have lost data, or may not answer. If the current set has no majority but
 * the last established one has, that set returns. Runs on the node that leads the cluster
 * controller, and starts without memory when another node takes over. Not thread-safe.
 *
 * <p>Members that failed to lead a partition are not chosen again until they restart or the
 * partition was calm for a long time. Each replacement doubles the time that the next leader gets.
 * When all members have failed, they are tried again at growing intervals, since the cause may be
 * gone. A leader that answers is never replaced by a member that does not answer: the leader may
 * only be waiting for a member that is down.
 */
public final class LeaderJudge {
    /** The time until the next survey if only the present leader answered, in milliseconds. */
    private static final long ASK_AGAIN_MS = 5_000;

    /** A node with this many terms to establish needs time for their number alone. */
    static final int MANY_TERMS = 1_000;

    private final LeaderSettings settings;

    /** The number of each node's terms that were not established at the last check. */
    private final NavigableMap<NodeId, Integer> backlog = new TreeMap<>();

    /** A version of the metadata that needs no further checks, or -1. */
    private long restingVersion = -1;

    private final NavigableMap<ControlGroupId, Case> cases = new TreeMap<>();

    /**
     * Time limits.
     *
     * @param patienceMs the time that a leader has to get its terms established, in milliseconds
     * @param maxPatienceMs the upper limit of that time after many replacements
     * @param calmMs after this time with established terms, all earlier failures are forgotten
     */
    public record LeaderSettings(long patienceMs, long maxPatienceMs, long calmMs) {
        public static final LeaderSettings DEFAULT = new LeaderSettings(10_000, 600_000, 600_000);

        public LeaderSettings {
            if (patienceMs < 1 || maxPatienceMs < patienceMs || calmMs < 0) {
                throw new IllegalArgumentException(
                        "invalid time limits, patienceMs is " + patienceMs);
            }
        }
    }

    /** The history of one partition. */
    private static final class Case {
        @Nullable NodeId leader;
        long session;
        boolean stranded;
        long idleSinceMs = -1;
        long calmSinceMs = -1;
        int replaced;

        /** The nodes that failed to lead the partition, with the sessions in which they did. */
        final NavigableMap<NodeId, Long> failed = new TreeMap<>();

        boolean hasFailed(@Nullable NodeInfo node) {
            return node != null && Long.valueOf(node.session()).equals(failed.get(node.id()));
        }
    }

    public LeaderJudge(LeaderSettings settings) {
        this.settings = settings;
    }

    /**
     * The partitions whose leader has used up its time, as input for {@link #replace}. Call it
     * about twice a second.
     *
     * @param nowMs of a clock that only goes forward
     */
    public List<ControlGroup> due(MetadataView view, long nowMs) {
        List<ControlGroup> due = new ArrayList<>();
        if (view.layoutVersion() == restingVersion) {
            return due;
        }
        TreeSet<ControlGroupId> idle = new TreeSet<>();
        extendPatience(view, nowMs);
        for (ControlGroup group : view.unsettledControlGroups()) {
            GroupPair pair = group.isEstablished() ? null : GroupPair.of(view, group.id());
            if (pair != null && idle.add(pair.data().id()) && isOverdue(view, pair, nowMs)) {
                due.add(pair.data());
            }
        }
        cases.entrySet()
                .removeIf(entry ->
                        !idle.contains(entry.getKey())
                                && isForgotten(view, entry.getKey(), entry.getValue(), nowMs));
        restingVersion = cases.isEmpty() ? view.layoutVersion() : -1;
        return due;
    }

    /**
     * Restarts the time of leaders whose node is working through many terms. Replacing them would
     * only add to the work.
     */
    private void extendPatience(MetadataView view, long nowMs) {
        TreeSet<NodeId> working = new TreeSet<>();
        cases.forEach((id, known) -> {
            ControlGroup group = view.controlGroup(id);
            if (known.idleSinceMs >= 0
                    && group != null
                    && group.leader().equals(known.leader)
                    && timeToOpen(group.leader()) > 0
                    && isEstablished(view, id)) {
                working.add(group.leader());
            }
        });
        for (Case known : cases.values()) {
            if (known.idleSinceMs >= 0 && known.leader != null && working.contains(known.leader)) {
                known.idleSinceMs = nowMs;
            }
        }
        backlog.clear();
        for (ControlGroup group : view.unsettledControlGroups()) {
            if (!group.isEstablished()) {
                backlog.merge(group.leader(), 1, Integer::sum);
            }
        }
    }

    private static boolean isEstablished(MetadataView view, ControlGroupId id) {
        GroupPair pair = GroupPair.of(view, id);
        return pair != null && pair.isEstablished();
    }

    private boolean isOverdue(MetadataView view, GroupPair pair, long nowMs) {
        Case known = cases.computeIfAbsent(pair.data().id(), id -> new Case());
        known.calmSinceMs = -1;
        NodeInfo leader = view.node(pair.leader());
        boolean stranded = rescuer(view, pair) != null;
        if (leader == null || !leader.isUp() || !(stranded || couldBeEstablished(view, pair))) {
            known.idleSinceMs = -1;
            return false;
        }
        if (known.idleSinceMs < 0
                || !leader.id().equals(known.leader)
                || leader.session() != known.session
                || stranded != known.stranded) {
            known.stranded = stranded;
            known.leader = leader.id();
            known.session = leader.session();
            known.idleSinceMs = nowMs;
        }
        return nowMs - known.idleSinceMs >= patienceMs(known) + timeToOpen(leader.id())
                && (stranded || !others(view, pair).isEmpty());
    }

    /**
     * The node that leads if the last established set returns, or null if the current set goes on.
     * The current set cannot go on if no member can lead it, for example because a member lost its
     * data while the set was being changed. Or too few members are up, perhaps permanently, for
     * example because a member died just after the set became smaller.
     */
    private static @Nullable NodeId rescuer(MetadataView view, GroupPair pair) {
        Predicate<NodeId> isUp = view::isUp;
        boolean led = !pair.leaders(node -> true).isEmpty();
        if (pair.isEstablished() || (led && GroupPair.canBeHeld(pair.data(), isUp))) {
            return null;
        }
        // Writes do not need the consumers' control group, whose established set may be a newer
        // one.
        List<NodeId> able = pair.rescuers(List.of(pair.data()), node -> isUp);
        if (able.contains(pair.leader())) {
            return pair.leader();
        }
        return able.isEmpty() ? null : able.getFirst();
    }

    /** Whether only the leader is missing: all other nodes that it needs are up. */
    private static boolean couldBeEstablished(MetadataView view, GroupPair pair) {
        if (!pair.mayLead(pair.leader(), pair.replicas(), pair.learners())) {
            return false;
        }
        return pair.groups().stream()
                .filter(group -> !group.isEstablished())
                .allMatch(group ->
                        GroupPair.canBeRecovered(group, view::isUp)
                                && GroupPair.canBeHeld(group, view::isUp));
    }

    private static List<NodeId> others(MetadataView view, GroupPair pair) {
        return pair.leaders(node -> view.isUp(node) && !node.equals(pair.leader()));
    }

    /** A node opens many groups before it establishes the first: it gets a millisecond for each. */
    private long timeToOpen(NodeId node) {
        int terms = backlog.getOrDefault(node, 0);
        return terms < MANY_TERMS ? 0 : terms;
    }

    private long patienceMs(Case known) {
        int doublings = Math.min(known.replaced, 20);
        return Math.min(settings.maxPatienceMs(), settings.patienceMs() << doublings);
    }

    private boolean isForgotten(MetadataView view, ControlGroupId id, Case known, long nowMs) {
        if (view.controlGroup(id) == null) {
            return true;
        }
        known.idleSinceMs = -1;
        known.calmSinceMs = known.calmSinceMs < 0 ? nowMs : known.calmSinceMs;
        known.failed.keySet().removeIf(node -> !known.hasFailed(view.node(node)));
        if (nowMs - known.calmSinceMs >= settings.calmMs()) {
            known.replaced = 0;
            known.failed.clear();
        }
        return known.replaced == 0 && known.failed.isEmpty();
    }

    /**
     * New terms for the partitions that {@link #due} returned. The present leader counts as failed,
     * unless the set has to change. If only the present leader answers, it stays, and the partition
     * is due again a few seconds later.
     *
     * @param survey the ends of the logs on the nodes; may be incomplete. A stopped replica does
     *     not answer
     */
    public List<TermChange> replace(
            MetadataView view,
            Collection<ControlGroup> due,
            Map<NodeId, Map<ControlGroupId, LogEnd>> survey,
            long nowMs) {
        LeaderSpread spread = new LeaderSpread(view);
        List<TermChange> changes = new ArrayList<>();
        for (ControlGroup group : due) {
            GroupPair pair = GroupPair.of(view, group.id());
            Case known = cases.get(group.id());
            if (pair == null
                    || known == null
                    || pair.data().term() != group.term()
                    || changes.size() == MetadataCommand.MAX_BATCH) {
                continue;
            }
            NodeId rescuer = rescuer(view, pair);
            if (rescuer != null && pair.mayReturn(view)) {
                known.replaced++;
                known.idleSinceMs = nowMs;
                ControlGroup data = pair.data();
                changes.add(
                        TermChange.after(
                                data, rescuer, data.establishedReplicas(), data.learners()));
                continue;
            }
            if (onlyLeaderAnswers(view, pair, survey)) {
                long again = Math.min(ASK_AGAIN_MS, settings.patienceMs());
                known.idleSinceMs = nowMs - patienceMs(known) - timeToOpen(pair.leader()) + again;
                continue;
            }
            NodeId next =
                    spread.least(
                            pair.stream(),
                            LeaderChoice.furthest(pair, next(view, pair, known), survey));
            if (next != null) {
                known.replaced++;
                known.idleSinceMs = nowMs;
                spread.move(pair.stream(), pair.leader(), next);
                changes.add(TermChange.leader(pair.data(), next));
            }
        }
        return changes;
    }

    private static boolean onlyLeaderAnswers(
            MetadataView view, GroupPair pair, Map<NodeId, Map<ControlGroupId, LogEnd>> survey) {
        return answers(survey, pair.leader(), pair)
                && others(view, pair).stream().noneMatch(node -> answers(survey, node, pair));
    }

    private static boolean answers(
            Map<NodeId, Map<ControlGroupId, LogEnd>> survey, NodeId node, GroupPair pair) {
        return !LeaderChoice.end(survey, node, pair.data()).equals(LogEnd.UNKNOWN);
    }

    /** The members that have not failed yet, or all members if each of them has. */
    private static List<NodeId> next(MetadataView view, GroupPair pair, Case known) {
        List<NodeId> able = others(view, pair);
        List<NodeId> fresh =
                able.stream().filter(node -> !known.hasFailed(view.node(node))).toList();
        if (fresh.isEmpty()) {
            known.failed.clear();
        }
        known.failed.put(pair.leader(), known.session);
        return fresh.isEmpty() ? able : fresh;
    }

    /** Whether the present process of a node has failed to lead a control group's partition. */
    public boolean hasFailed(MetadataView view, ControlGroup group, NodeId node) {
        if (cases.isEmpty()) {
            return false;
        }
        ControlGroup data =
                view.controlGroup(ControlGroupKind.SPC, group.stream(), group.partition());
        Case known = data == null ? null : cases.get(data.id());
        return known != null && known.hasFailed(view.node(node));
    }

    /** The survey without the logs of nodes that failed to lead, so that they are chosen last. */
    public Map<NodeId, Map<ControlGroupId, LogEnd>> withoutFailed(
            MetadataView view, Map<NodeId, Map<ControlGroupId, LogEnd>> survey) {
        if (cases.values().stream().allMatch(known -> known.failed.isEmpty())) {
            return survey;
        }
        Map<NodeId, Map<ControlGroupId, LogEnd>> left = new TreeMap<>();
        survey.forEach((node, logs) -> {
            Map<ControlGroupId, LogEnd> sound = new TreeMap<>(logs);
            sound.keySet()
                    .removeIf(id -> {
                        ControlGroup group = view.controlGroup(id);
                        return group != null && hasFailed(view, group, node);
                    });
            left.put(node, sound);
        });
        return left;
    }
}
