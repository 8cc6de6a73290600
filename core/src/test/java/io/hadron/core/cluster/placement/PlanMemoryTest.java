package io.hadron.core.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.StartTerms;
import io.hadron.core.cluster.MetadataCommand.TermChange;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.NodeShare;
import io.hadron.core.cluster.leadership.LeaderChoice;
import io.hadron.core.cluster.machine.ClusterRig;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanMemoryTest {
    private static final Rebalancer.Limits LIMITS = new Rebalancer.Limits(4, 50, true, true);

    /**
     * The digest comes from build 0a52e20e, which compared every partition with every node.
     * Placement is part of the metadata machine, so other choices there need a feature level.
     */
    @Test
    @Tag("slow")
    void decisionsEqualThoseOfASearchThroughEverything() {
        long digest = 0;
        for (int seed = 0; seed < 15; seed++) {
            PlanMemory memory = new PlanMemory();
            digest +=
                    new RandomCluster(
                                    seed,
                                    (view, limits, inSync, sizes) -> {
                                        List<MetadataCommand> plan =
                                                Rebalancer.plan(
                                                        view, limits, inSync, sizes, memory);
                                        assertThat(plan)
                                                .isEqualTo(
                                                        Rebalancer.plan(
                                                                view, limits, inSync, sizes));
                                        return plan;
                                    })
                            .play(40);
        }
        assertThat(digest).isEqualTo(-6284179412322014756L);
    }

    /** Seven nodes in three zones never have even totals, and two zones are always crowded. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 7})
    void aPlanLooksOnlyAtStreamsThatHaveChanged(int zones) {
        ClusterRig rig = new ClusterRig();
        IntStream.range(0, 7).forEach(i -> rig.join(Map.of(NodeProfile.ZONE, "z" + i % zones)));
        IntStream.range(0, 20).forEach(i -> rig.stream("s" + i, 5, 3));
        rig.converge(LIMITS, () -> {});
        PlanMemory memory = new PlanMemory();
        assertThat(looks(rig, memory)).isGreaterThanOrEqualTo(100);

        rig.scene.run(new MetadataCommand.AllocateProducerIds(1));
        assertThat(looks(rig, memory)).isZero();

        ControlGroup group = rig.groups().getFirst();
        rig.scene.run(new StartTerms(List.of(TermChange.leader(group, group.leader()))));
        rig.settle();
        assertThat(looks(rig, memory)).isEqualTo(5);
    }

    private static long looks(ClusterRig rig, PlanMemory memory) {
        assertThat(Rebalancer.plan(rig.scene.state, LIMITS, (_, _) -> true, Map.of(), memory))
                .isEmpty();
        return memory.looks();
    }

    @Test
    @Tag("slow")
    void indexesAgreeWithTheControlGroups() {
        for (int seed = 1; seed < 4; seed++) {
            new RandomCluster(
                            seed,
                            (view, limits, inSync, sizes) -> {
                                checkIndexes(view);
                                checkIndexes(
                                        MetadataState.load(
                                                ((MetadataState) view).entries().reversed(), 1));
                                return Rebalancer.plan(view, limits, inSync, sizes);
                            })
                    .play(40);
        }
    }

    private static void checkIndexes(MetadataView view) {
        assertThat(List.copyOf(view.unsettledControlGroups()))
                .isEqualTo(
                        those(
                                view,
                                group -> !group.isEstablished() || !group.learners().isEmpty()));
        for (int id = 1; id < 12; id++) {
            NodeId node = new NodeId(id);
            assertThat(view.controlGroupsOn(node))
                    .isEqualTo(
                            those(
                                    view,
                                    group ->
                                            group.isHeldBy(node)
                                                    || group.leaving().contains(node)));
            Predicate<ControlGroup> data = group -> group.kind() == ControlGroupKind.SPC;
            assertThat(view.shareOf(node))
                    .isEqualTo(
                            new NodeShare(
                                    those(view, group -> group.isHeldBy(node)).size(),
                                    those(view, data.and(group -> group.replicas().contains(node)))
                                            .size(),
                                    those(view, data.and(group -> group.leader().equals(node)))
                                            .size()));
        }
        BiPredicate<NodeId, NodeId> connected =
                (one, other) -> one.value() != 2 && other.value() != 2;
        assertThat(LeaderChoice.cutOff(view, connected, List.of(new NodeId(2))))
                .isEqualTo(LeaderChoice.cutOff(view, connected));
    }

    private static List<ControlGroup> those(MetadataView view, Predicate<ControlGroup> wanted) {
        return view.controlGroups().stream().filter(wanted).toList();
    }
}
