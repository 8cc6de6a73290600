package io.hadron.raft.controller;

import static io.hadron.raft.controller.ControllerCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.model.NodeId;
import io.hadron.raft.ControllerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members whose addresses change: the connections of all others follow them. */
@Timeout(120)
@Tag("slow")
class ControllerAddressTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir Path dir;

    @Test
    void aVoterIsFoundAtItsNewAddressWhileTheOthersRunOn() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 3, 0)) {
            int moving = cluster.leader();
            cluster.stop(moving);
            cluster.move(moving);
            cluster.start(moving, ControllerConfig.Mode.RESTART);
            cluster.others(moving).forEach(other -> cluster.tell(other, moving));

            assertThat(cluster.controller(moving).awaitReady(PATIENCE)).isTrue();
            cluster.run(moving, new AllocateProducerIds(1));
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    @Test
    void aListenerFindsALeaderThatHasMoved() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 1, 1)) {
            cluster.stop(1);
            cluster.move(1);
            cluster.start(1, ControllerConfig.Mode.RESTART);
            cluster.tell(2, 1);
            await("node 1 leads", () -> cluster.controller(1).isLeader());
            cluster.run(2, new AllocateProducerIds(1));
            cluster.assertEqualStates();
        }
    }

    @Test
    void allMoveAtOnceAndTwoOfThemSwapTheirPorts() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 3, 0)) {
            List<Integer> all = List.of(1, 2, 3);
            all.forEach(cluster::stop);
            cluster.swap(1, 2);
            cluster.move(3);
            for (int node : all) {
                cluster.start(node, ControllerConfig.Mode.RESTART);
            }
            for (int node : all) {
                cluster.others(node).forEach(other -> cluster.tell(node, other));
            }
            for (int node : all) {
                assertThat(cluster.controller(node).awaitReady(PATIENCE)).isTrue();
                cluster.run(node, new AllocateProducerIds(1));
            }
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    /** A process that began before the registered one has nothing to say. */
    @Test
    void anOlderProcessDoesNotMoveAMember() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 2, 0)) {
            cluster.run(1, Wishes.nodeStarted(5, cluster.address(1)));
            cluster.assertEqualStates();
            cluster.controller(2).located(new NodeId(1), 4, "127.0.0.1:1");
            cluster.run(2, new AllocateProducerIds(1));
        }
    }
}
