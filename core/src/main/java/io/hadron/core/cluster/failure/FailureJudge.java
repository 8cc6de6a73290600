package io.hadron.core.cluster.failure;

import io.hadron.core.cluster.MetadataCommand.LostNode;
import io.hadron.core.cluster.failure.JudgeInput.Link;
import io.hadron.core.cluster.failure.JudgeInput.Member;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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
    private final NavigableMap<NodeId, Member> members = new TreeMap<>();
    private final NavigableMap<NodeId, NavigableMap<NodeId, Sight>> sights = new TreeMap<>();
    private final NavigableMap<NodeId, Suspicion> suspicions = new TreeMap<>();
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

    private record Sight(long session, Link link) {}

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
    }

    /**
     * Takes one input and returns the effects to carry out.
     *
     * @param nowMs of a clock that only goes forward
     */
    public List<JudgeEffect> step(JudgeInput input, long nowMs) {
        switch (input) {
            case JudgeInput.Members next -> enter(next);
            case JudgeInput.Seen seen ->
                    sights.computeIfAbsent(seen.reporter(), node -> new TreeMap<>())
                            .merge(
                                    seen.subject(),
                                    new Sight(seen.session(), seen.link()),
                                    FailureJudge::newer);
            case JudgeInput.Tick() -> {}
        }
        return judge(nowMs);
    }

    /**
     * Whether effects may follow from the passing of time. If not, no ticks are needed before the
     * next other input.
     */
    public boolean isRestless() {
        boolean aboutToBeAlone = aloneSinceMs >= 0 && !saidIsolated;
        return aboutToBeAlone
                || suspicions.values().stream()
                        .anyMatch(it -> it.lostSinceMs >= 0 || it.seenSinceMs >= 0);
    }

    /** Whether this node is cut off, so that its metadata may be outdated. */
    public boolean isAlone() {
        return aloneSinceMs >= 0;
    }

    /** The members that this node does not reach, by id. */
    public List<NodeId> outOfReach() {
        return members.keySet().stream().filter(node -> !isReached(node)).toList();
    }

    /**
     * Whether a node is connected to the present process of another node, as far as this node
     * knows.
     */
    public boolean isConnected(NodeId reporter, NodeId subject) {
        return link(reporter, subject) == Link.UP && !hasLost(subject, reporter);
    }

    private static Sight newer(Sight known, Sight next) {
        return next.session() < known.session() ? known : next;
    }

    private void enter(JudgeInput.Members next) {
        members.clear();
        next.members().forEach(member -> members.put(member.node(), member));
        sights.keySet().removeIf(node -> !members.containsKey(node));
        suspicions.keySet().removeIf(node -> !members.containsKey(node));
    }

    private List<JudgeEffect> judge(long nowMs) {
        List<JudgeEffect> effects = new ArrayList<>();
        if (seesHalf()) {
            aloneSinceMs = -1;
            saidIsolated = false;
        } else {
            aloneSinceMs = aloneSinceMs < 0 ? nowMs : aloneSinceMs;
            if (!saidIsolated && nowMs - aloneSinceMs >= settings.stableMs()) {
                saidIsolated = true;
                effects.add(new JudgeEffect.Isolated());
            }
            suspicions.values().forEach(FailureJudge::forgetTimes);
            return effects;
        }
        List<LostNode> lost = new ArrayList<>();
        for (Member member : members.values()) {
            if (member.node().equals(self) && member.up()) {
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

    /**
     * Whether this node reaches half of the members, itself included. Half is enough, since the
     * cluster controller commits on one side only. A majority of the members that are up or reached
     * is enough too: nodes that have been down for long may not have been removed yet.
     */
    private boolean seesHalf() {
        int seen = 0;
        int there = 0;
        for (Member member : members.values()) {
            boolean reached = isReached(member.node());
            seen += reached ? 1 : 0;
            there += reached || member.up() ? 1 : 0;
        }
        return 2 * seen >= members.size() || 2 * seen > there;
    }

    private boolean isReached(NodeId node) {
        return node.equals(self) || link(self, node) == Link.UP;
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
        boolean found = false;
        for (NodeId node : members.keySet()) {
            Link link = isReached(node) ? link(node, member.node()) : null;
            if (link == Link.UP) {
                return false;
            }
            found |= link == Link.GONE;
        }
        return found;
    }

    /**
     * Whether this node and most of the nodes that are up have lost the member. Reports of nodes
     * out of reach are outdated and do not count.
     */
    private boolean mostHaveLost(Member member) {
        if (link(self, member.node()) == Link.UP) {
            return false;
        }
        int lost = 0;
        for (Member witness : witnesses(member)) {
            boolean says = hasLost(witness.node(), member.node());
            lost += says && isReached(witness.node()) ? 1 : 0;
        }
        return lost >= GroupPair.majority(witnesses(member).size());
    }

    private boolean mostSee(Member member) {
        List<Member> up = witnesses(member);
        List<Member> asked = up.stream().filter(node -> isReached(node.node())).toList();
        int needed = GroupPair.majority(up.size());
        if (asked.size() < needed) {
            // The nodes that are up may all have failed while the lost ones returned. Without the
            // word of the lost ones, no node would ever be back.
            asked =
                    members.values().stream()
                            .filter(node -> !node.equals(member) && isReached(node.node()))
                            .toList();
            needed = GroupPair.majority(asked.size());
        }
        return asked.stream().filter(node -> link(node.node(), member.node()) == Link.UP).count()
                >= needed;
    }

    private List<Member> witnesses(Member member) {
        return members.values().stream()
                .filter(node -> node.up() && !node.node().equals(member.node()))
                .toList();
    }

    private boolean hasLost(NodeId witness, NodeId node) {
        Link link = link(witness, node);
        return link == Link.LOST || link == Link.GONE;
    }

    /**
     * The reported connection to the present process, or null if it is unknown. A report about a
     * later process counts only if that process is lost: it has replaced the present one, which is
     * therefore lost too. A later process that is up will register soon.
     */
    private @Nullable Link link(NodeId reporter, NodeId subject) {
        Member member = members.get(subject);
        NavigableMap<NodeId, Sight> reported = sights.get(reporter);
        Sight sight = reported == null ? null : reported.get(subject);
        if (sight == null || member == null || sight.session() < member.session()) {
            return null;
        }
        boolean willRegister = sight.session() > member.session() && sight.link() == Link.UP;
        return willRegister ? null : sight.link();
    }
}
