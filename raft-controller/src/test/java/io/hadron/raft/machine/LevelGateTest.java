package io.hadron.raft.machine;

import static io.hadron.raft.controller.ControllerCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.MetadataCommand.RaiseLevel;
import io.hadron.core.cluster.MetadataOutcome.LevelRaised;
import io.hadron.core.cluster.MetadataOutcome.Rejected;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeProfile;
import io.hadron.core.model.NodeVersions;
import io.hadron.raft.codec.CommandCodec;
import io.hadron.raft.controller.ControllerCluster;
import io.hadron.raft.controller.Wishes;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An older node stops at a command that it cannot read: it must never find one in its log. */
@Timeout(120)
@Tag("slow")
class LevelGateTest {
    @TempDir Path dir;

    private static NodeStarted started(int node, int knows, long session) {
        return new NodeStarted(
                Wishes.CLUSTER,
                new NodeId(node),
                new NodeProfile("h:1", "", "", new TreeMap<>(), new NodeVersions("", knows, 1)),
                node == 1 ? Wishes.STORE : new UUID(2, node),
                session,
                1,
                1_000);
    }

    private static RaiseLevel raise(int level) {
        return new RaiseLevel(Wishes.CLUSTER, level, 1_000);
    }

    private static int raisesInLog(ControllerCluster cluster, int node) throws Exception {
        RaftLog log =
                cluster.raft(node)
                        .server()
                        .getDivision(cluster.machine(node).getGroupId())
                        .getRaftLog();
        int found = 0;
        for (long index = log.getStartIndex(); index < log.getNextIndex(); index++) {
            var entry = log.get(index);
            if (entry != null
                    && entry.hasStateMachineLogEntry()
                    && CommandCodec.raisesLevel(
                            entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())) {
                found++;
            }
        }
        return found;
    }

    @Test
    void theCommandEntersTheLogOnlyWhenAllMembersKnowTheLevel() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.CALM, 2, 0)) {
            cluster.run(1, started(1, 2, 2));
            cluster.run(1, started(2, 1, 1));
            for (int node = 1; node <= 2; node++) {
                assertThat(cluster.submit(node, raise(2)))
                        .isInstanceOf(SubmitResult.Unknown.class)
                        .asString()
                        .contains("feature level 2 is not known to node 2");
            }
            assertThat(raisesInLog(cluster, 1)).isZero();

            cluster.run(2, started(2, 2, 2));
            assertThat(cluster.run(2, raise(2))).isEqualTo(new LevelRaised(1, 2));
            assertThat(cluster.run(2, started(2, 1, 3))).isInstanceOf(Rejected.class);
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
            assertThat(cluster.node(1).duties).as("it leads on").containsExactly("begin");
        }
    }

    /** The older node is in the log before the command, and not applied yet. */
    @Test
    void whatIsNotAppliedYetCountsToo() throws Exception {
        MetadataState applied =
                MetadataMachine.apply(MetadataState.genesis(), 5, started(1, 2, 1)).state();
        Map<Long, MetadataCommand> log = new TreeMap<>();
        log.put(6L, started(2, 1, 1)); // 7 is one of Raft's own
        LevelGate.Logged logged =
                index -> {
                    MetadataCommand command = log.get(index);
                    return command == null ? null : ByteBuffer.wrap(CommandCodec.encode(command));
                };
        ByteBuffer raise = ByteBuffer.wrap(CommandCodec.encode(raise(2)));

        assertThatThrownBy(() -> LevelGate.check(raise.duplicate(), applied, 8, logged))
                .isInstanceOfSatisfying(
                        StateMachineException.class,
                        refused -> assertThat(refused.leaderShouldStepDown()).isFalse())
                .hasMessageContaining("not known to node 2");
        log.put(8L, started(2, 2, 2));
        LevelGate.check(raise.duplicate(), applied, 9, logged);
    }

    @Test
    void aLevelThatThisBuildDoesNotKnowEndsItWithTheReasonAndTheDataAsItWas() throws Exception {
        int newer = FeatureLevel.NEWEST + 1;
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 1, 0)) {
            cluster.run(1, started(1, newer, 2));
            long version = ControllerCluster.state(cluster.node(1)).version();
            var _ = cluster.controller(1).submit(raise(newer));
            await("it stops", () -> !cluster.node(1).fatal.isEmpty());
            assertThat(cluster.node(1).fatal.getFirst())
                    .isInstanceOf(NewerLevelException.class)
                    .hasMessageContaining("is at feature level " + newer);
            assertThat(ControllerCluster.state(cluster.node(1)).version()).isEqualTo(version);
        }
    }

    @Test
    void onlyThatCommandIsLookedAt() {
        assertThat(CommandCodec.raisesLevel(ByteBuffer.wrap(CommandCodec.encode(raise(2)))))
                .isTrue();
        assertThat(CommandCodec.raisesLevel(ByteBuffer.wrap(CommandCodec.encode(started(1, 2, 2)))))
                .isFalse();
        assertThat(CommandCodec.raisesLevel(ByteBuffer.allocate(0))).isFalse();
    }
}
