package io.hadron.raft.controller;

import static io.hadron.raft.controller.ControllerCluster.await;
import static io.hadron.raft.controller.ControllerCluster.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.cluster.controller.SubmitResult;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** After an outage of the network, new connections work long before the old ones do. */
@Timeout(120)
@Tag("slow")
class ControllerReconnectTest {
    @TempDir Path dir;

    @AutoClose private final ForgetfulFirewall firewall = new ForgetfulFirewall();

    private ControllerCluster cluster(int voters, int listeners) throws Exception {
        var cluster = new ControllerCluster(dir, ControllerCluster.QUICK);
        cluster.route = firewall::portFor;
        return cluster.form(voters, listeners);
    }

    @Test
    void aLeaderReachesASilentMemberAgain() throws Exception {
        try (ControllerCluster cluster = cluster(1, 1)) {
            cluster.assertEqualStates();

            firewall.forgetConnections();
            cluster.run(1, new AllocateProducerIds(1));

            long version = state(cluster.node(1)).version();
            await("the listener follows", () -> state(cluster.node(2)).version() >= version);
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    @Test
    void votersElectALeaderAgain() throws Exception {
        try (ControllerCluster cluster = cluster(3, 0)) {
            cluster.assertEqualStates();

            firewall.block();
            assertThat(cluster.submit(1, new AllocateProducerIds(1)))
                    .isNotInstanceOf(SubmitResult.Done.class);
            firewall.forgetConnections();

            await(
                    "a committed change",
                    () ->
                            cluster.submit(1, new AllocateProducerIds(1))
                                    instanceof SubmitResult.Done);
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }
}
