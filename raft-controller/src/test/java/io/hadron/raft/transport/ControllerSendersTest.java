package io.hadron.raft.transport;

import static io.hadron.raft.controller.ControllerCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.raft.ControllerConfig.Timing;
import io.hadron.raft.controller.ControllerCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader goes on sending to all members, and believes what they answer. */
@Timeout(120)
@Tag("slow")
class ControllerSendersTest {
    private static final Timing UNHURRIED =
            new Timing(Duration.ofSeconds(1), Duration.ofSeconds(10), 50_000, 10_000);

    @TempDir Path dir;

    private static RaftServer.Division division(ControllerCluster cluster) {
        return cluster.raft(1).view().division();
    }

    private static LeaderState leading(ControllerCluster cluster) {
        LeaderState leader = cluster.raft(1).inside().leader();
        assertThat(leader).isNotNull();
        return leader;
    }

    private static List<String> sentTo(ControllerCluster cluster) {
        return LeaderParts.senders(leading(cluster)).stream()
                .map(sender -> sender.getFollowerId().toString())
                .sorted()
                .toList();
    }

    /** Those that came as listeners, and vote now, have caught up. */
    @Test
    void votersAreNotTakenForNewcomers() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.CALM, 3, 1)) {
            LeaderState leader = leading(cluster);
            for (LogAppender sender : LeaderParts.senders(leader)) {
                await(
                        "that " + sender.getFollowerId() + " counts",
                        () -> !leader.isFollowerBootstrapping(sender.getFollower()));
            }
        }
    }

    /** The leader of the founding still leads, and one that it has made a voter is dead. */
    @Test
    void aDeadVoterHoldsUpNoNewcomer() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.CALM, 3, 0)) {
            long term = division(cluster).getInfo().getCurrentTerm();
            cluster.stop(3);
            cluster.join(4);
            cluster.run(4, new AllocateProducerIds(1));
            assertThat(sentTo(cluster)).containsExactly("n2", "n3", "n4");
            assertThat(division(cluster).getInfo().getCurrentTerm()).isEqualTo(term);
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    /** Ratis makes a new sender where one has failed. */
    @Test
    void membersStayMembersWhenTheirSendersFail() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.CALM, 3, 0)) {
            cluster.run(1, new AllocateProducerIds(1));
            long term = division(cluster).getInfo().getCurrentTerm();
            LeaderState leader = leading(cluster);
            List.copyOf(LeaderParts.senders(leader)).forEach(leader::restart);
            assertThat(sentTo(cluster)).containsExactly("n2", "n3");
            assertThat(LeaderParts.senders(leader))
                    .noneMatch(sender -> leader.isFollowerBootstrapping(sender.getFollower()));
            for (int i = 1; i <= 3; i++) {
                cluster.run(i, new AllocateProducerIds(1));
            }
            assertThat(division(cluster).getInfo().getCurrentTerm()).isEqualTo(term);
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    /** It is tried with each heartbeat, a few times a second. Ratis alone asks without a pause. */
    @Test
    void aSenderToADeadVoterRests() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, UNHURRIED, 3, 0)) {
            cluster.run(1, new AllocateProducerIds(1));
            cluster.assertEqualStates();
            cluster.stop(3);
            LogAppender sender =
                    LeaderParts.senders(leading(cluster)).stream()
                            .filter(one -> one.getFollowerId().toString().equals("n3"))
                            .findFirst()
                            .orElseThrow();
            long tries = sender.getCallId();
            await(
                    "that it is silent for three seconds",
                    () -> sender.getFollower().getLastRpcResponseTime().elapsedTimeMs() > 3_000);
            assertThat(sender.getCallId() - tries).isBetween(1L, 300L);
        }
    }
}
