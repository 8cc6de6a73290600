package io.hadron.core.cluster.placement;

import static io.hadron.core.cluster.machine.ClusterRig.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.RemoveNode;
import io.hadron.core.cluster.machine.ClusterRig;
import io.hadron.core.cluster.machine.Wishes;
import io.hadron.core.cluster.placement.Rebalancer.Limits;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many copies of partitions are under way at once, and between whom. */
class RebalancerCopiesTest {
    private static final List<NodeMode> MODES = List.of(NodeMode.values());

    private final ClusterRig rig = new ClusterRig();

    @Test
    void noNodeSendsOrReceivesMoreAtOnceThanAllowed() {
        rig.join(4);
        rig.stream("orders", 40, 3);
        rig.settle();
        rig.mode(node(1), NodeMode.DRAINING);
        Limits two = new Limits(2, 100, true, true);
        rig.converge(
                two,
                () -> {
                    for (NodeInfo each : rig.scene.state.nodes()) {
                        assertThat(copies(group -> group.leader().equals(each.id())))
                                .as("sent by " + each.id())
                                .isLessThanOrEqualTo(2);
                        assertThat(copies(group -> strangers(group).contains(each.id())))
                                .as("received by " + each.id())
                                .isLessThanOrEqualTo(4);
                    }
                });
        assertThat(rig.groups()).noneMatch(group -> group.isHeldBy(node(1)));
    }

    @Test
    void aNewNodeIsFilledFromAllThatHaveSomethingForIt() {
        rig.join(3);
        rig.stream("orders", 12, 3);
        rig.settle();
        rig.lose(node(3));
        rig.join(1);
        rig.settle();
        rig.scene.run(new RemoveNode(node(3), false, "", 1));
        Rebalancer.plan(rig.scene.state, new Limits(2, 100, true, true)).forEach(rig.scene::run);
        for (NodeId source : List.of(node(1), node(2))) {
            assertThat(copies(group -> group.leader().equals(source)))
                    .as("sent by " + source)
                    .isEqualTo(2);
        }
    }

    /** How many partitions of some kind are on their way to a new replica. */
    private long copies(Predicate<ControlGroup> which) {
        return rig.partitions().stream()
                .filter(group -> !strangers(group).isEmpty())
                .filter(which)
                .count();
    }

    @Test
    void learnersThatTakeTheirPlaceFromOthersFindRoomFirst() {
        rig.join(7);
        rig.stream("orders", 40, 1);
        rig.settle();
        rig.stream("orders", 40, 3);
        Limits one = new Limits(1, 100, true, true);
        plan(one);
        rig.lose(node(6), node(7)); // what they were to get goes to others
        for (int round = 0; round < 5; round++) {
            plan(one);
            for (NodeInfo each : rig.scene.state.nodes()) {
                assertThat(
                                copies(group ->
                                        rig.isUp(group.leader())
                                                && strangers(group).contains(each.id())))
                        .as("received by " + each.id())
                        .isLessThanOrEqualTo(2);
            }
        }
    }

    @Test
    void copiesDoNotWaitForEachOther() {
        rig.join(4);
        rig.stream("orders", 30, 1);
        rig.settle();
        Limits four = new Limits(4, 100, true, true);
        rig.stream("orders", 30, 3);
        plan(four);
        rig.stream("orders", 30, 4); // each has one place, and needs one more
        rig.converge(four, () -> {});
        assertThat(rig.partitions()).allMatch(group -> group.replicas().size() == 4);
    }

    @Test
    void aDrainEndsThoughCopiesToManyNodesWereUnderWay() {
        rig.join(6);
        rig.stream("orders", 24, 3);
        rig.settle();
        Limits four = new Limits(4, 100, true, true);
        rig.stream("orders", 24, 5);
        plan(four);
        rig.mode(node(6), NodeMode.DRAINING);
        rig.converge(four, () -> {});
        assertThat(rig.partitions())
                .noneMatch(group -> group.isHeldBy(node(6)))
                .allMatch(group -> group.replicas().size() == 5);
    }

    @Test
    void whatCanNotLeaveItsLeaderIsNotCopiedInVain() {
        rig.join(2);
        rig.stream("orders", 2, 2);
        rig.settle();
        rig.lose(node(2));
        rig.mode(node(1), NodeMode.DRAINING);
        rig.stream("orders", 2, 1);
        rig.join(2);
        rig.converge(new Limits(4, 100, true, true), () -> {}); // fails if it does not come to rest
        assertThat(rig.partitions()).allMatch(group -> group.learners().isEmpty());
    }

    @Test
    @Tag("slow")
    void whateverHappenedAllIsWhereItShallBeInTheEnd() {
        playHistories(25);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void manyHistoriesEndWithAllWhereItShallBe() {
        playHistories(400);
    }

    private static void playHistories(int seeds) {
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed);
            ClusterRig rig = new ClusterRig();
            Limits limits = new Limits(1 + random.nextInt(4), 100, true, true);
            rig.join(3 + random.nextInt(4));
            rig.stream("orders", 1 + random.nextInt(30), 1 + random.nextInt(3));
            rig.settle();
            for (int step = 0; step < 15; step++) {
                happens(rig, random, limits);
            }
            for (NodeInfo node : rig.scene.state.nodes()) {
                rig.mode(node.id(), NodeMode.ACTIVE);
                if (!node.isUp()) {
                    rig.start(node.id(), 0);
                }
            }
            int size = Math.min(7, rig.scene.state.nodes().size());
            plan(rig, limits);
            rig.stream("orders", rig.partitions().size(), size);
            rig.converge(limits, () -> {});
            assertThat(rig.partitions())
                    .as("seed %d", seed)
                    .allMatch(group -> group.isEstablished() && group.replicas().size() == size)
                    .allMatch(group -> group.learners().isEmpty() && group.leaving().isEmpty());
        }
    }

    private static void happens(ClusterRig rig, Random random, Limits limits) {
        List<NodeInfo> nodes = List.copyOf(rig.scene.state.nodes());
        NodeInfo node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(8)) {
            case 0 -> rig.join(1);
            case 1 -> { // refused while there is no room
                int partitions = rig.partitions().size();
                rig.scene.run(
                        Wishes.apply(
                                "r" + random.nextLong(),
                                ClusterRig.wish("orders", partitions, 1 + random.nextInt(5))));
            }
            case 2 -> rig.mode(node.id(), MODES.get(random.nextInt(MODES.size())));
            case 3 -> {
                if (node.isUp()) {
                    rig.lose(node.id());
                } else {
                    rig.start(node.id(), 0);
                }
            }
            case 4 -> rig.settle();
            default -> plan(rig, limits);
        }
    }

    @Test
    void copiesWhoseSourceIsLostDoNotKeepOthersWaiting() {
        rig.join(6);
        rig.stream("orders", 24, 1);
        rig.settle();
        NodeId[] lost = {node(1), node(2), node(3), node(4)};
        for (NodeId each : lost) {
            rig.mode(each, NodeMode.CORDONED); // so all copies go to the last two
        }
        rig.stream("orders", 24, 2);
        Limits one = new Limits(1, 100, true, true);
        plan(one);
        rig.lose(lost);
        rig.converge(one, () -> {});
        assertThat(rig.partitions())
                .filteredOn(group -> rig.isUp(group.leader()))
                .hasSize(8)
                .allMatch(group -> group.replicas().size() == 2);
    }

    @Test
    void othersAreFilledWhileANewNodeHasNoRoom() {
        rig.join(7);
        rig.stream("orders", 70, 1);
        rig.settle();
        rig.join(1);
        for (int leaving = 5; leaving <= 7; leaving++) {
            rig.mode(node(leaving), NodeMode.DRAINING);
        }
        plan(new Limits(1, 100, true, true));
        assertThat(copies(group -> strangers(group).contains(node(8)))).isEqualTo(2);
        assertThat(copies(group -> !strangers(group).contains(node(8)))).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    void littleMovesInVainHoweverFewMoveAtOnce() {
        for (int copies : List.of(1, 4, 1_000)) {
            int moves = 0;
            int needed = 0;
            for (int seed = 0; seed < 40; seed++) {
                ClusterRig rig = randomCluster(new Random(seed));
                Map<String, Integer> before = held(rig);
                moves += movesOf(rig, new Limits(copies, 100, false, true));
                Map<String, Integer> after = held(rig);
                for (String each : after.keySet()) {
                    needed += Math.max(0, after.get(each) - before.getOrDefault(each, 0));
                }
            }
            assertThat(moves).as("moves, %d at once", copies).isLessThan(needed * 6 / 5);
        }
    }

    /** To which nodes were just added that have nothing yet. */
    private static ClusterRig randomCluster(Random random) {
        ClusterRig rig = new ClusterRig();
        rig.join(3 + random.nextInt(5));
        for (int i = 0; i < 8; i++) {
            rig.stream("s" + i, 1 + random.nextInt(12), 1 + random.nextInt(3));
        }
        rig.settle();
        rig.join(1 + random.nextInt(3));
        return rig;
    }

    /** How many partitions each node has of each stream. */
    private static Map<String, Integer> held(ClusterRig rig) {
        Map<String, Integer> held = new TreeMap<>();
        for (ControlGroup group : rig.partitions()) {
            for (NodeId node : group.replicas()) {
                held.merge(group.stream() + " on " + node, 1, Integer::sum);
            }
        }
        return held;
    }

    /** How often a replica went to another node until all was at rest. */
    private static int movesOf(ClusterRig rig, Limits limits) {
        Map<ControlGroupId, Set<NodeId>> sets = new TreeMap<>();
        AtomicInteger moves = new AtomicInteger();
        rig.converge(
                limits,
                () -> {
                    for (ControlGroup group : rig.partitions()) {
                        Set<NodeId> now = Set.copyOf(group.replicas());
                        Set<NodeId> before = sets.put(group.id(), now);
                        if (before != null && !before.equals(now)) {
                            moves.incrementAndGet();
                        }
                    }
                });
        return moves.get();
    }

    private void plan(Limits limits) {
        plan(rig, limits);
    }

    private static void plan(ClusterRig rig, Limits limits) {
        Rebalancer.plan(rig.scene.state, limits).forEach(rig.scene::run);
    }

    private static List<NodeId> strangers(ControlGroup group) {
        return group.learners().stream().filter(node -> !group.replicas().contains(node)).toList();
    }
}
