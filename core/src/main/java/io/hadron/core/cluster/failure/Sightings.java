package io.hadron.core.cluster.failure;

import io.hadron.core.cluster.failure.JudgeInput.Link;
import io.hadron.core.cluster.failure.JudgeInput.Member;
import io.hadron.core.model.NodeId;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The connections that all nodes have reported to this one, and their sums. A report of another
 * node takes constant time, since each node reports each loss.
 */
final class Sightings {
    private record Sight(long session, Link link) {}

    /**
     * The reports about one member, from the members that this node reaches. A witness is another
     * member that is up.
     */
    static final class Votes {
        int see;
        int gone;
        int others;
        int othersSee;

        /** Includes the witnesses that are out of reach. */
        int witnesses;

        int witnessesReached;
        int witnessesSee;
        int witnessesLost;
    }

    private static final class Node {
        final int slot;
        @Nullable Member member;

        /** The reports of this node, by the slot of their subject. */
        @Nullable Sight[] reports = new Sight[0];

        /** The last report about this node. Equal reports share it. */
        @Nullable Sight latest;

        /** Null until needed. */
        @Nullable Votes votes;

        Node(int slot) {
            this.slot = slot;
        }

        boolean isUp() {
            return member != null && member.up();
        }

        @Nullable Sight reportOn(Node subject) {
            return subject.slot < reports.length ? reports[subject.slot] : null;
        }
    }

    private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
    private final Node self;
    private List<Member> members = List.of();
    private List<NodeId> outOfReach = List.of();
    private boolean seesHalf = true;
    private @Nullable List<NodeId> suspects;

    Sightings(NodeId self) {
        this.self = node(self);
    }

    private Node node(NodeId id) {
        Node node = nodes.get(id);
        if (node == null) {
            node = new Node(nodes.size());
            nodes.put(id, node);
        }
        return node;
    }

    /** By id. */
    List<Member> members() {
        return members;
    }

    @Nullable Member member(NodeId id) {
        return node(id).member;
    }

    void enter(List<Member> next) {
        members = next.stream().sorted(Comparator.comparing(Member::node)).toList();
        nodes.values().forEach(node -> node.member = null);
        members.forEach(member -> node(member.node()).member = member);
        nodes.values().stream()
                .filter(node -> node.member == null)
                .forEach(node -> node.reports = new Sight[0]);
        suspects = null;
        reachChanged();
    }

    void add(JudgeInput.Seen seen) {
        Node reporter = node(seen.reporter());
        Node subject = node(seen.subject());
        Sight known = reporter.reportOn(subject);
        Sight next = new Sight(seen.session(), seen.link());
        if (known != null && (next.session() < known.session() || next.equals(known))) {
            return;
        }
        if (subject.slot >= reporter.reports.length) {
            reporter.reports = Arrays.copyOf(reporter.reports, nodes.size());
        }
        subject.latest = next.equals(subject.latest) ? subject.latest : next;
        count(-1, reporter, subject);
        reporter.reports[subject.slot] = subject.latest;
        count(1, reporter, subject);
        suspects = null;
        if (reporter.equals(self)) {
            reachChanged();
        }
    }

    private void reachChanged() {
        nodes.values().forEach(node -> node.votes = null);
        List<Member> away =
                members.stream().filter(member -> !isReached(node(member.node()))).toList();
        outOfReach = away.stream().map(Member::node).toList();
        int seen = members.size() - away.size();
        seesHalf = seen >= away.size() || seen > away.stream().filter(Member::up).count();
    }

    /**
     * Returns true if this node reaches half of the members, itself included. Half is enough, since
     * the cluster controller commits on one side only. A majority of the members that are up or
     * reached is enough too: nodes that have been down for long may not have been removed yet.
     */
    boolean seesHalf() {
        return seesHalf;
    }

    List<NodeId> outOfReach() {
        return outOfReach;
    }

    /** Returns true if this node is connected to the present process of a member. */
    boolean sees(NodeId subject) {
        return link(self, node(subject)) == Link.UP;
    }

    Votes votes(NodeId id) {
        Node subject = node(id);
        Votes votes = subject.votes;
        if (votes == null) {
            votes = new Votes();
            subject.votes = votes;
            nodes.values().forEach(reporter -> count(1, reporter, subject));
        }
        return votes;
    }

    private void count(int sign, Node reporter, Node subject) {
        Votes votes = subject.votes;
        if (votes == null || reporter.member == null) {
            return;
        }
        int other = reporter.equals(subject) ? 0 : sign;
        int witness = reporter.isUp() ? other : 0;
        votes.witnesses += witness;
        if (!isReached(reporter)) {
            return;
        }
        votes.others += other;
        votes.witnessesReached += witness;
        Link link = link(reporter, subject);
        if (link == Link.UP) {
            votes.see += sign;
            votes.othersSee += other;
            votes.witnessesSee += witness;
        } else if (link != null) {
            votes.gone += link == Link.GONE ? sign : 0;
            votes.witnessesLost += witness;
        }
    }

    boolean isConnected(NodeId reporter, NodeId subject) {
        Link back = link(node(subject), node(reporter));
        return link(node(reporter), node(subject)) == Link.UP && (back == null || back == Link.UP);
    }

    /** Of each two members that are up and lack their connection, the one that lacks more. */
    List<NodeId> suspects() {
        if (suspects == null) {
            List<NodeId> up = members.stream().filter(Member::up).map(Member::node).toList();
            List<BitSet> missing = missing(up.stream().map(this::node).toList());
            int[] counts = missing.stream().mapToInt(BitSet::cardinality).toArray();
            suspects =
                    IntStream.range(0, up.size())
                            .filter(one ->
                                    missing.get(one).stream()
                                            .anyMatch(other ->
                                                    counts[one] > counts[other]
                                                            || (counts[one] == counts[other]
                                                                    && one < other)))
                            .mapToObj(up::get)
                            .toList();
        }
        return suspects;
    }

    private static List<BitSet> missing(List<Node> up) {
        List<BitSet> missing = up.stream().map(_ -> new BitSet()).toList();
        for (int one = 0; one < up.size(); one++) {
            for (int other = 0; other < up.size(); other++) {
                if (one != other && link(up.get(one), up.get(other)) != Link.UP) {
                    missing.get(one).set(other);
                    missing.get(other).set(one);
                }
            }
        }
        return missing;
    }

    private boolean isReached(Node node) {
        return node.equals(self) || link(self, node) == Link.UP;
    }

    /**
     * The reported connection to the present process, or null if it is unknown. A report about a
     * later process counts only if that process is lost: it has replaced the present one, which is
     * therefore lost too. A later process that is up will register soon.
     */
    private static @Nullable Link link(Node reporter, Node subject) {
        Member member = subject.member;
        Sight sight = reporter.reportOn(subject);
        if (sight == null || member == null || sight.session() < member.session()) {
            return null;
        }
        boolean willRegister = sight.session() > member.session() && sight.link() == Link.UP;
        return willRegister ? null : sight.link();
    }
}
