package io.hadron.core.cluster.failure;

import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.failure.JudgeInput.Member;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Decides which nodes are lost, from the connections that all nodes report. Runs on every node;
 * only the cluster controller's leader acts on the result. Not thread-safe.
 *
 * <p>A node is lost when another node finds its process gone and no node sees it, or when most of
 * the other nodes that are up have lost it, this node among them. So a single broken connection
 * never deposes a leader, not even if a firewall makes the process look gone. A node that is itself
 * cut off judges no other node: it reaches less than half of the members, and no majority of those
 * that are not known to be down.
 *
 * <p>A lost node is back when most nodes have seen it for a while. With each loss, this time grows,
 * and so does the time that the node must be out of sight before it is lost again. So a node that
 * comes and goes does not move leaders each time. A process that is gone is lost at once.
 */
public final class FailureJudge {
    private final NodeId self;
    private final FailureSettings settings;
    private final Sightings sights;
    private final NavigableMap<NodeId, Suspicion> suspicions = new TreeMap<>();

    /** The members that are about to be lost or back, so that time alone can have an effect. */
    private final NavigableMap<NodeId, Member> pending = new TreeMap<>();

    private long aloneSinceMs = -1;
    private boolean saidIsolated;

    /**
     * Time limits.
     *
     * @param stableMs the time that a node must be seen before it is back, in milliseconds
     * @param flapMs the time that a node must be out of sight after an earlier loss; doubles with
     *     each loss
     * @param maxFlapMs the upper limit of {@code flapMs}
     * @param calmMs after this time without a loss, earlier losses are forgotten
     * @param retryMs the interval at which an effect is repeated that has not changed the metadata
     */
    public record FailureSettings(
            long stableMs, long flapMs, long maxFlapMs, long calmMs, long retryMs) {
        public static final FailureSettings DEFAULT =
                new FailureSettings(500, 500, 30_000, 120_000, 1_000);
    }

    /** The history of a node: when it was lost, seen, and reported. -1 = not at present. */
    private static final class Suspicion {
        long lostSinceMs = -1;
        long seenSinceMs = -1;
        long saidMs = -1;
        long lastLossMs = -1;
        int losses;
        boolean wasUp = true;
    }

    public FailureJudge(NodeId self, FailureSettings settings) {
        this.self = self;
        this.settings = settings;
        this.sights = new Sightings(self);
    }

    /**
     * Takes one input and returns the effects to carry out.
     *
     * @param nowMs of a clock that only goes forward
     */
    public List<JudgeEffect> step(JudgeInput input, long nowMs) {
        List<Member> affected =
                switch (input) {
                    case JudgeInput.Members next -> enter(next);
                    case JudgeInput.Seen seen -> enter(seen);
                    case JudgeInput.Tick() -> List.copyOf(pending.values());
                };
        return judge(affected, nowMs);
    }

    /**
     * Whether effects may follow from the passing of time. If not, no ticks are needed before the
     * next other input.
     */
    public boolean isRestless() {
        boolean aboutToBeAlone = aloneSinceMs >= 0 && !saidIsolated;
        return aboutToBeAlone || !pending.isEmpty();
    }

    /** Whether this node is cut off, so that its metadata may be outdated. */
    public boolean isAlone() {
        return aloneSinceMs >= 0;
    }

    /** The members that this node does not reach, by id. */
    public List<NodeId> outOfReach() {
        return sights.outOfReach();
    }

    /**
     * Whether a node is connected to the present process of another node, as far as this node
     * knows.
     */
    public boolean isConnected(NodeId reporter, NodeId subject) {
        return sights.isConnected(reporter, subject);
    }

    /** The members that were found lost, are still out of sight, and are up in the metadata. */
    public List<LostNode> lost() {
        return pending.values().stream()
                .filter(member ->
                        member.up()
                                && Objects.requireNonNull(suspicions.get(member.node())).saidMs
                                        >= 0)
                .map(member -> new LostNode(member.node(), member.session()))
                .toList();
    }

    /** One end of each missing connection between members that are up; empty if none is missing. */
    public List<NodeId> suspects() {
        return sights.suspects();
    }

    private List<Member> enter(JudgeInput.Members next) {
        sights.enter(next.members());
        suspicions.keySet().removeIf(node -> sights.member(node) == null);
        pending.keySet().retainAll(suspicions.keySet());
        return sights.members();
    }

    /**
     * Returns the members to judge. The connections of this node decide whose reports count at all.
     */
    private List<Member> enter(JudgeInput.Seen seen) {
        sights.add(seen);
        if (seen.reporter().equals(self)) {
            return sights.members();
        }
        Member subject = sights.member(seen.subject());
        if (subject != null) {
            pending.put(subject.node(), subject);
        }
        return List.copyOf(pending.values());
    }

    private List<JudgeEffect> judge(List<Member> affected, long nowMs) {
        List<JudgeEffect> effects = new ArrayList<>();
        if (sights.seesHalf()) {
            aloneSinceMs = -1;
            saidIsolated = false;
        } else {
            if (aloneSinceMs < 0) {
                aloneSinceMs = nowMs;
                suspicions.values().forEach(FailureJudge::forgetTimes);
            }
            if (!saidIsolated && nowMs - aloneSinceMs >= settings.stableMs()) {
                saidIsolated = true;
                effects.add(new JudgeEffect.Isolated());
            }
            pending.clear();
            return effects;
        }
        List<LostNode> lost = new ArrayList<>();
        for (Member member : affected) {
            if (member.node().equals(self) && member.up()) {
                pending.remove(self);
                continue; // this node cannot judge itself; other nodes may rightly find it lost
            }
            Suspicion suspicion =
                    suspicions.computeIfAbsent(member.node(), node -> new Suspicion());
            if (suspicion.wasUp != member.up()) {
                suspicion.wasUp = member.up();
                suspicion.saidMs = -1;
            }
            if (member.up()) {
                suspicion.seenSinceMs = -1;
                if (isLost(member, suspicion, nowMs)) {
                    lost.add(new LostNode(member.node(), member.session()));
                }
            } else {
                suspicion.lostSinceMs = -1;
                if (isBack(member, suspicion, nowMs)) {
                    effects.add(new JudgeEffect.Restore(member.node(), member.session()));
                }
            }
            if (suspicion.lostSinceMs >= 0 || suspicion.seenSinceMs >= 0) {
                pending.put(member.node(), member);
            } else {
                pending.remove(member.node());
            }
        }
        if (!lost.isEmpty()) {
            effects.add(new JudgeEffect.Depose(lost));
        }
        return effects;
    }

    private static void forgetTimes(Suspicion suspicion) {
        suspicion.lostSinceMs = -1;
        suspicion.seenSinceMs = -1;
    }

    private boolean isLost(Member member, Suspicion suspicion, long nowMs) {
        boolean gone = isGone(member);
        if (!gone && !mostHaveLost(member)) {
            suspicion.lostSinceMs = -1;
            suspicion.saidMs = -1;
            return false;
        }
        if (suspicion.lostSinceMs < 0) {
            suspicion.lostSinceMs = nowMs;
        }
        if (!gone && nowMs - suspicion.lostSinceMs < patienceMs(suspicion, nowMs, 0)) {
            return false;
        }
        if (suspicion.saidMs >= 0) {
            if (nowMs - suspicion.saidMs < settings.retryMs()) {
                return false;
            }
        } else {
            suspicion.losses = isCalm(suspicion, nowMs) ? 1 : suspicion.losses + 1;
            suspicion.lastLossMs = nowMs;
        }
        suspicion.saidMs = nowMs;
        return true;
    }

    private boolean isBack(Member member, Suspicion suspicion, long nowMs) {
        if (!mostSee(member)) {
            suspicion.seenSinceMs = -1;
            suspicion.saidMs = -1;
            return false;
        }
        if (suspicion.seenSinceMs < 0) {
            suspicion.seenSinceMs = nowMs;
        }
        if (nowMs - suspicion.seenSinceMs < patienceMs(suspicion, nowMs, settings.stableMs())
                || (suspicion.saidMs >= 0 && nowMs - suspicion.saidMs < settings.retryMs())) {
            return false;
        }
        suspicion.saidMs = nowMs;
        return true;
    }

    /**
     * The time to wait before a node is lost or back: {@code leastMs} for a node without recent
     * losses, and longer with each recent loss.
     */
    private long patienceMs(Suspicion suspicion, long nowMs, long leastMs) {
        if (suspicion.losses == 0 || isCalm(suspicion, nowMs)) {
            return leastMs;
        }
        int doublings = Math.min(suspicion.losses - 1, 20);
        return Math.max(leastMs, Math.min(settings.maxFlapMs(), settings.flapMs() << doublings));
    }

    private boolean isCalm(Suspicion suspicion, long nowMs) {
        return suspicion.lastLossMs < 0 || nowMs - suspicion.lastLossMs >= settings.calmMs();
    }

    /**
     * Whether a reachable node finds the process gone, and no reachable node is connected to it.
     * When a process ends, all its connections break at the same time.
     */
    private boolean isGone(Member member) {
        if (sights.sees(member.node()) && sights.member(self) != null) {
            return false;
        }
        Sightings.Votes votes = sights.votes(member.node());
        return votes.see == 0 && votes.gone > 0;
    }

    /**
     * Whether this node and most of the nodes that are up have lost the member. Reports of nodes
     * out of reach are outdated and do not count.
     */
    private boolean mostHaveLost(Member member) {
        if (sights.sees(member.node())) {
            return false;
        }
        Sightings.Votes votes = sights.votes(member.node());
        return votes.witnessesLost >= GroupPair.majority(votes.witnesses);
    }

    private boolean mostSee(Member member) {
        Sightings.Votes votes = sights.votes(member.node());
        int needed = GroupPair.majority(votes.witnesses);
        // The nodes that are up may all have failed while the lost ones returned. Without the
        // word of the lost ones, no node would ever be back.
        return votes.witnessesReached < needed
                ? votes.othersSee >= GroupPair.majority(votes.others)
                : votes.witnessesSee >= needed;
    }
}
