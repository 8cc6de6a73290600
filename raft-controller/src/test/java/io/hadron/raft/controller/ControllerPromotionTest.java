package io.hadron.raft.controller;

import static io.hadron.raft.controller.ControllerCluster.await;
import static io.hadron.raft.controller.ControllerCluster.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.cluster.controller.ControllerMember.MemberRole;
import io.hadron.core.cluster.controller.MembershipResult;
import io.hadron.core.model.NodeId;
import io.hadron.raft.ClusterController;
import io.hadron.raft.ControllerConfig.Timing;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader falters while a listener is being made a voter, or a voter a listener. */
@Timeout(120)
@Tag("slow")
class ControllerPromotionTest {
    @TempDir Path dir;

    private interface MemberChange
            extends BiFunction<ClusterController, NodeId, CompletionStage<MembershipResult>> {}

    /** A node is changed, and the leader hears nothing from anybody about that. */
    private static CompletionStage<MembershipResult> falter(
            ControllerCluster cluster, Cut cut, int node, MemberChange change) throws Exception {
        int leader = cluster.leader();
        assertThat(leader).isEqualTo(1);
        CompletionStage<MembershipResult> result =
                change.apply(cluster.controller(leader), new NodeId(node));
        await("a step down", () -> !leads(cluster, leader));
        assertThat(cut.isCut()).isTrue();
        return result;
    }

    private static boolean leads(ControllerCluster cluster, int node) {
        return cluster.raft(node).view().leadsReady();
    }

    private static long term(ControllerCluster cluster, int node) {
        return cluster.raft(node).view().division().getInfo().getCurrentTerm();
    }

    private static void goesOn(ControllerCluster cluster, MemberRole last) throws Exception {
        await(
                "a leader that is ready",
                () -> cluster.nodes().keySet().stream().anyMatch(node -> leads(cluster, node)));
        for (int node : cluster.nodes().keySet()) {
            cluster.run(node, new AllocateProducerIds(1));
        }
        assertThat(cluster.controller(cluster.leader()).members().getLast().role()).isEqualTo(last);
        assertThat(cluster.nodes().keySet().stream().filter(node -> leads(cluster, node)))
                .hasSize(1);
        cluster.assertEqualStates();
        cluster.assertNothingFatal();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void theNextVoter(int node) throws Exception {
        try (ControllerCluster cluster =
                        ControllerCluster.of(dir, ControllerCluster.QUICK, node - 1, 1);
                Cut cut = new Cut()) {
            cut.whenJoint(false);
            var promotion = falter(cluster, cut, node, ClusterController::promote);
            cut.mend();
            done(promotion);
            goesOn(cluster, MemberRole.VOTER);
        }
    }

    /** Three of four must agree, and one is dead. */
    @Test
    void theFourthVoterIsNeededAfterItsRestart() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 3, 1);
                Cut cut = new Cut()) {
            cut.whenJoint(true);
            falter(cluster, cut, 4, ClusterController::promote);
            cluster.stop(3);
            cluster.restart(4);
            assertThat(cluster.raft(4).view().isChanging()).isTrue();
            cut.mend();
            goesOn(cluster, MemberRole.VOTER);
        }
    }

    @Test
    void theLeaderRestarts() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 1, 1);
                Cut cut = new Cut()) {
            cut.whenJoint(true);
            falter(cluster, cut, 2, ClusterController::promote);
            cluster.restart(1);
            cut.mend();
            goesOn(cluster, MemberRole.VOTER);
        }
    }

    /** It is named as a listener too, and must neither send to itself nor wait for itself. */
    @Test
    void theNewVoterIsElected() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 2, 1);
                Cut cut = new Cut()) {
            cut.whenJoint(true);
            falter(cluster, cut, 3, ClusterController::promote);
            cluster.restart(3);
            assertThat(cluster.raft(3).view().isBecomingVoter()).isTrue();
            // The pauses end with the next entry, and a busy machine causes more elections.
            cut.electOnly(3);
            cluster.raft(1).inside().pauseElections(true);
            cluster.raft(2).inside().pauseElections(true);
            cluster.raft(3).inside().pauseElections(false);
            cut.mend();
            goesOn(cluster, MemberRole.VOTER);
            assertThat(cluster.leader()).isEqualTo(3);
            cluster.stop(2);
            cluster.run(3, new AllocateProducerIds(1));
            assertThat(cluster.leader()).isEqualTo(3);
        }
    }

    @Test
    void aDeadVoterBecomesAListener() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 3, 0);
                Cut cut = new Cut()) {
            cluster.stop(3);
            cut.whenJoint(false);
            var demotion = falter(cluster, cut, 3, ClusterController::demote);
            cut.mend();
            done(demotion);
            goesOn(cluster, MemberRole.LISTENER);
        }
    }

    /** What makes it a listener is in its log, and nobody tells it that this is committed. */
    @Test
    void aLiveVoterBecomesAListenerWhileTheLeaderFalters() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 3, 0);
                Cut cut = new Cut()) {
            cut.whenJointIsTakenBy(3);
            var demotion = falter(cluster, cut, 3, ClusterController::demote);
            timeoutsPass(ControllerCluster.QUICK);
            cluster.assertNothingFatal();
            cut.mend();
            done(demotion);
            goesOn(cluster, MemberRole.LISTENER);
        }
    }

    /** It stands for election all the while, and the others hear that. */
    @Test
    void aVoterThatIsCutOffBecomesAListener() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 3, 0);
                Cut cut = new Cut()) {
            cut.only(3);
            done(cluster.controller(cluster.leader()).demote(new NodeId(3)));
            timeoutsPass(ControllerCluster.QUICK);
            cluster.assertNothingFatal();
            cut.mend();
            goesOn(cluster, MemberRole.LISTENER);
        }
    }

    private static void timeoutsPass(Timing timing) throws Exception {
        long end = System.nanoTime() + 8 * timing.electionTimeout().toNanos();
        await("some election timeouts", () -> System.nanoTime() > end);
    }

    @Test
    void aListenerThatHearsNothingDisturbsNobody() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, Timing.CLUSTER, 2, 1);
                Cut cut = new Cut()) {
            int leader = cluster.leader();
            long term = term(cluster, leader);
            cut.only(3);
            timeoutsPass(Timing.CLUSTER);
            cluster.run(leader, new AllocateProducerIds(1));
            cut.mend();
            goesOn(cluster, MemberRole.LISTENER);
            assertThat(cluster.leader()).isEqualTo(leader);
            assertThat(term(cluster, 3)).isEqualTo(term);
        }
    }
}
