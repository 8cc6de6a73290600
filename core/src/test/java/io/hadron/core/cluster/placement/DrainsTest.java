package io.hadron.core.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.machine.ClusterRig;
import io.hadron.core.cluster.machine.Wishes;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.model.NodeMode;
import org.junit.jupiter.api.Test;

class DrainsTest {
    private final ClusterRig rig = new ClusterRig();

    private long stuck(int node) {
        return Drains.stuck(rig.scene.state, ClusterRig.node(node));
    }

    @Test
    void theOnlyNodeCanNotBeDrained() {
        rig.join(1);
        assertThat(stuck(1)).as("it holds nothing").isZero();
        assertThat(Drains.isLast(rig.scene.state, ClusterRig.node(1))).isTrue();
        rig.stream("live", 3, 1);
        assertThat(stuck(1)).isEqualTo(3);
        rig.join(1);
        assertThat(stuck(1)).isZero();
        assertThat(Drains.isLast(rig.scene.state, ClusterRig.node(1))).isFalse();
        rig.lose(ClusterRig.node(2));
        assertThat(stuck(1)).isEqualTo(3);
    }

    @Test
    void aNodeThatHoldsACopyCanLeadUnlessItIsDrainedToo() {
        rig.join(2);
        rig.stream("live", 4, 2);
        rig.mode(ClusterRig.node(2), NodeMode.CORDONED);
        assertThat(stuck(1)).isZero();
        rig.mode(ClusterRig.node(2), NodeMode.DRAINING);
        assertThat(stuck(1)).isPositive();
    }

    @Test
    void aPlacementThatFailsNamesTheNodesThatAreWithheld() {
        rig.join(2);
        rig.mode(ClusterRig.node(1), NodeMode.DRAINING);
        Plan plan =
                Planner.plan(
                        rig.scene.state,
                        Wishes.apply("x", ClusterRig.wish("wide", 1, 2)).changes());
        assertThat(plan.problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.message()).contains("node 1 is draining"));
    }
}
