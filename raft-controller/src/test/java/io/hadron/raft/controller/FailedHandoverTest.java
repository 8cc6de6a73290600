package io.hadron.raft.controller;

import static io.hadron.raft.controller.ControllerCluster.await;
import static io.hadron.raft.controller.ControllerCluster.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.raft.host.RaftHost;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader hands over to a node that has just died. */
@Timeout(120)
@Tag("slow")
class FailedHandoverTest {

    @Test
    void theLeaderTakesCommandsAndCanHandOverAgain(@TempDir Path dir) throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.CALM, 3, 0)) {
            int leader = cluster.leader();
            int dead = cluster.follower();
            RaftHost raft = cluster.raft(leader);
            RaftPeerId successor = cluster.raft(dead).view().self();
            await("equal logs", () -> allFollowersHaveTheLog(raft.view().division()));
            cluster.stop(dead);

            assertThat(handOverOnOneThread(raft, successor).getException())
                    .hasMessageContaining("COMPLETED_EXCEPTIONALLY");

            cluster.run(leader, new AllocateProducerIds(1));
            assertThat(cluster.leader()).isEqualTo(leader);
            done(cluster.controller(leader).yieldLeadership());
            assertThat(cluster.leader()).isNotEqualTo(leader);
            cluster.assertNothingFatal();
        }
    }

    private static boolean allFollowersHaveTheLog(RaftServer.Division leader) {
        long last = leader.getRaftLog().getNextIndex() - 1;
        return Arrays.stream(leader.getInfo().getFollowerMatchIndices())
                .allMatch(index -> index == last);
    }

    /** Makes the call to the successor fail before Ratis checks it, which is otherwise a race. */
    private static RaftClientReply handOverOnOneThread(RaftHost raft, RaftPeerId successor)
            throws Exception {
        RaftServer.Division division = raft.view().division();
        var request =
                new TransferLeadershipRequest(
                        ClientId.randomId(),
                        division.getId(),
                        raft.view().groupId(),
                        1,
                        successor,
                        3_000);
        Field executor = division.getClass().getDeclaredField("serverExecutor");
        executor.setAccessible(true);
        Object pool = executor.get(division);
        executor.set(division, MoreExecutors.newDirectExecutorService());
        try {
            return raft.server().transferLeadership(request);
        } finally {
            executor.set(division, pool);
        }
    }
}
