package io.hadron.core.cluster.machine;

import static io.hadron.core.cluster.machine.ClusterRig.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.DormancyCommand.Idle;
import io.hadron.core.cluster.DormancyCommand.MarkDormant;
import io.hadron.core.cluster.DormancyCommand.Wake;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.placement.Rebalancer;
import io.hadron.core.cluster.quorum.LostMajority;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.DormantMark;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeMode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DormancyTest {
    private final ClusterRig rig = new ClusterRig();

    @BeforeEach
    void sixDormantPartitions() {
        rig.join(3);
        rig.stream("default/idle", 6, 3);
        rig.scene.run(new MetadataCommand.RaiseLevel(Wishes.CLUSTER, FeatureLevel.JOURNAL, 0));
        rig.settle();
        rig.partitions().forEach(group -> rig.scene.run(mark(group)));
        assertThat(rig.groups()).allMatch(ControlGroup::isDormant);
    }

    private MarkDormant mark(ControlGroup group) {
        return new MarkDormant(
                group.leader(),
                rig.info(group.leader()).session(),
                rig.scene.state.schemaVersion(),
                List.of(new Idle(group.id(), group.term(), 1, 0, DormantMark.NEVER)));
    }

    private ControlGroup first() {
        return rig.partitions().getFirst();
    }

    private void wakeFirst() {
        rig.scene.run(new Wake(List.of(first().id())));
    }

    private void balance() {
        rig.converge(Rebalancer.Limits.usual(rig.scene.state), () -> {});
    }

    @Test
    void aRollingRestartMovesOnlyThePartitionsInUse() {
        List<ControlGroup> before = rig.groups();
        rig.stream("default/busy", 3, 3);
        for (int id = 1; id <= 3; id++) {
            rig.lose(node(id));
            balance();
            assertThat(rig.groups())
                    .allMatch(group -> rig.isUp(Dormancy.contact(rig.scene.state, group)));
            rig.start(node(id), 0);
            balance();
        }
        assertThat(rig.groups()).containsAll(before);
        assertThat(rig.groups())
                .filteredOn(group -> !group.isDormant())
                .extracting(ControlGroup::leader)
                .containsExactlyInAnyOrder(node(1), node(2), node(3));
    }

    @Test
    void aLeaderThatStillRunsKeepsItsTerm() {
        ControlGroup before = first();
        rig.lose(before.leader());
        rig.scene.run(
                new MetadataCommand.NodeReachable(
                        before.leader(), rig.info(before.leader()).session()));
        wakeFirst();
        assertThat(first()).isEqualTo(before.withDormant(null));
    }

    @Test
    void theStandInLeadsTheOneTermThatRepeatedWakesBegin() {
        ControlGroup before = first();
        rig.lose(before.leader());
        NodeId standIn = Dormancy.contact(rig.scene.state, before);
        wakeFirst();
        wakeFirst();
        assertThat(first().leader()).isEqualTo(standIn).isNotEqualTo(before.leader());
        assertThat(first().term()).isEqualTo(before.term() + 1);
    }

    @Test
    void aLateMarkDoesNotHideAChangeOfTheSchemaOrARestart() {
        MarkDormant beforeChange = mark(first());
        rig.stream("default/idle", 7, 3);
        rig.scene.run(beforeChange);
        assertThat(rig.groups()).noneMatch(ControlGroup::isDormant);

        MarkDormant beforeRestart = mark(first());
        rig.start(first().leader(), 0);
        rig.settle();
        rig.scene.run(beforeRestart);
        assertThat(first().isDormant()).isFalse();
    }

    @Test
    void eachNodeThatHasLostDataIsRefilledAtOnce() {
        for (int id = 1; id <= 2; id++) {
            NodeId lossy = node(id);
            rig.start(lossy, 1, true);
            assertThat(rig.groups()).noneMatch(group -> group.isDormant() || group.counts(lossy));
            rig.settle();
            assertThat(rig.groups()).allMatch(group -> group.counts(lossy));
            rig.partitions().forEach(group -> rig.scene.run(mark(group)));
        }
    }

    @Test
    void aDeadNodeIsDrainedOfItsDormantReplicas() {
        rig.start(node(2), 0);
        rig.lose(node(1));
        rig.join(1);
        rig.mode(node(1), NodeMode.DRAINING);
        balance();
        assertThat(rig.groups())
                .allMatch(group -> group.isEstablished() && !group.isHeldBy(node(1)));
    }

    @Test
    void aLostMajorityIsFoundAndCanBeForced() {
        rig.lose(node(1), node(2));
        assertThat(LostMajority.of(rig.scene.state, node(3))).hasSize(6);
        rig.scene.run(
                new MetadataCommand.ForceRecovery(
                        first().id(), first().term(), node(3), "lost", 0));
        assertThat(first().isDormant()).isFalse();
        assertThat(first().replicas()).containsExactly(node(3));
    }

    @Test
    void theCommandsStayOutOfTheLogOfAnOlderCluster() {
        assertThat(FeatureLevelGate.isTooNew(new ClusterRig().scene.state, mark(first()))).isTrue();
    }
}
