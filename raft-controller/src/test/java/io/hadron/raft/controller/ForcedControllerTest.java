package io.hadron.raft.controller;

import static io.hadron.raft.controller.ControllerCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.cluster.MetadataCommand.ForceController;
import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.MetadataOutcome.ProducerIdsAllocated;
import io.hadron.core.cluster.controller.ControllerMember;
import io.hadron.core.cluster.controller.ControllerMember.MemberRole;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.QualifiedName;
import io.hadron.raft.ControllerConfig.Mode;
import io.hadron.raft.ControllerConfig.Timing;
import io.hadron.raft.ControllerStartException;
import io.hadron.raft.ControllerStartException.Reason;
import io.hadron.raft.controller.ForcedController.Others;
import io.hadron.raft.peer.Peers;
import io.hadron.raft.peer.RaftView.Members;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The majority of the voters is lost for ever, and what happens if it is not. */
@Timeout(180)
class ForcedControllerTest {
    private static final QualifiedName UNHEARD = QualifiedName.parse("default/unheard");

    @TempDir Path dir;

    private ControllerCluster cluster(int voters, int listeners) throws Exception {
        ControllerCluster cluster =
                ControllerCluster.of(dir, ControllerCluster.QUICK, voters, listeners);
        for (int i = 2; i <= voters + listeners; i++) {
            cluster.run(
                    1,
                    new NodeStarted(
                            Wishes.CLUSTER, new NodeId(i), "localhost:1", new UUID(3, i), 1, 5));
        }
        cluster.run(1, Wishes.apply("r1", Wishes.stream("kept", 2)));
        cluster.assertEqualStates();
        return cluster;
    }

    private static Set<NodeId> nodes(int... numbers) {
        return Arrays.stream(numbers).mapToObj(NodeId::new).collect(Collectors.toSet());
    }

    private static void takeOver(ControllerCluster cluster, int node, int... lost)
            throws Exception {
        try (ForcedController forced = cluster.force(node)) {
            Others others = forced.ask();
            assertThat(others.lost()).isEqualTo(nodes(lost));
            assertThat(others.further()).isEmpty();
            assertThat(others.hasMajority()).isFalse();
            forced.force(
                    new ForceController(new NodeId(node), List.copyOf(others.lost()), "fire", 9));
        }
        cluster.start(node, Mode.RESTART);
        await("node " + node + " leads", () -> cluster.controller(node).isLeader());
    }

    private static long producer(ControllerCluster cluster, int node) throws Exception {
        return ((ProducerIdsAllocated) cluster.run(node, new AllocateProducerIds(1))).first();
    }

    private static MetadataState state(ControllerCluster cluster, int node) {
        return ControllerCluster.state(cluster.node(node));
    }

    private static void isAlone(ControllerCluster cluster, int node) throws Exception {
        producer(cluster, node);
        assertThat(cluster.controller(node).isLeader()).isTrue();
        assertThat(cluster.controller(node).members())
                .extracting(ControllerMember::node)
                .containsExactly(new NodeId(node));
        assertThat(state(cluster, node).stream(UNHEARD)).isNull();
        assertThat(cluster.node(node).fatal).isEmpty();
    }

    @Test
    void theLastOfThreeGoesOnAndTheOthersAreNotHeardWhenTheyComeBack() throws Exception {
        try (ControllerCluster cluster = cluster(3, 0)) {
            cluster.stop(2);
            cluster.run(1, Wishes.apply("r2", Wishes.stream("unheard", 1)));
            long unheard = producer(cluster, 1);
            cluster.stop(1);
            cluster.stop(3);
            takeOver(cluster, 2, 1, 3);
            assertThat(producer(cluster, 2)).isGreaterThan(unheard);
            assertThat(state(cluster, 2).stream(QualifiedName.parse("default/kept"))).isNotNull();
            isAlone(cluster, 2);

            // The two that were given up are a majority, as far as they know.
            cluster.stop(2);
            cluster.start(1, Mode.RESTART, Timing.CLUSTER);
            cluster.start(3, Mode.RESTART, Timing.CLUSTER);
            int theirs = cluster.leader();
            cluster.run(theirs, Wishes.apply("r3", Wishes.stream("theirs", 1)));
            cluster.start(2, Mode.RESTART);
            await("node 2 leads", () -> cluster.controller(2).isLeader());
            timeoutsPass();
            assertThat(cluster.controller(theirs).isLeader()).as("it sends to node 2").isTrue();
            isAlone(cluster, 2);

            // One that asks for votes hears that it is no member.
            cluster.stop(4 - theirs);
            cluster.restart(theirs);
            await("it ends", () -> !cluster.node(theirs).fatal.isEmpty());
            isAlone(cluster, 2);
        }
    }

    private static void timeoutsPass() throws Exception {
        long end = System.nanoTime() + 8 * ControllerCluster.QUICK.electionTimeout().toNanos();
        await("some election timeouts", () -> System.nanoTime() > end);
    }

    @Test
    @Tag("slow")
    void whoKnowsMostTakesOverAndTheOthersFollow() throws Exception {
        try (ControllerCluster cluster = cluster(5, 0)) {
            cluster.stop(4);
            cluster.run(5, Wishes.apply("r2", Wishes.stream("late", 1)));
            cluster.assertEqualStates();
            for (int lost = 1; lost <= 3; lost++) {
                cluster.stop(lost);
            }
            try (ForcedController behind = cluster.force(4)) {
                assertThat(behind.ask())
                        .isEqualTo(new Others(nodes(1, 2, 3), nodes(), nodes(5), false));
            }
            cluster.start(4, Mode.RESTART);
            cluster.stop(5);
            takeOver(cluster, 5, 1, 2, 3);
            cluster.assertEqualStates();
            assertThat(cluster.controller(5).members())
                    .extracting(ControllerMember::role)
                    .containsExactly(MemberRole.LISTENER, MemberRole.VOTER);
            ControllerCluster.done(cluster.controller(4).promote(new NodeId(4)));
            cluster.run(4, new AllocateProducerIds(1));
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    @Test
    @Tag("slow")
    void whoHasNeverVotedCanTakeOver() throws Exception {
        try (ControllerCluster cluster = cluster(3, 1)) {
            List.of(1, 2, 3, 4).forEach(cluster::stop);
            takeOver(cluster, 4, 1, 2, 3);
            isAlone(cluster, 4);
        }
    }

    /** It was away, and may come back, but what it knows is not part of the cluster any more. */
    @Test
    @Tag("slow")
    void aMemberThatKnowsMoreThanTheSurvivorEnds() throws Exception {
        try (ControllerCluster cluster = cluster(3, 1)) {
            cluster.stop(2);
            cluster.run(1, Wishes.apply("r2", Wishes.stream("unheard", 1)));
            cluster.assertEqualStates();
            List.of(1, 3, 4).forEach(cluster::stop);
            takeOver(cluster, 2, 1, 3);
            for (int i = 0; i < 10; i++) {
                producer(cluster, 2);
            }
            cluster.start(4, Mode.RESTART);
            await("it ends", () -> !cluster.node(4).fatal.isEmpty());
            assertThat(cluster.node(4).fatal.getFirst()).hasMessageContaining("by force");
            assertThat(cluster.node(2).fatal).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void aMajorityThatAnswersIsLeftAlone() throws Exception {
        try (ControllerCluster cluster = cluster(3, 0)) {
            cluster.stop(2);
            // A takeover had begun, and the others are there again.
            Files.writeString(forced(cluster), "1 3");
            try (ForcedController forced = cluster.force(2)) {
                assertThat(forced.ask().hasMajority()).isTrue();
            }
            cluster.start(2, Mode.RESTART);
            cluster.run(2, new AllocateProducerIds(1));
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    private static Path forced(ControllerCluster cluster) {
        return cluster.dir(2).resolve("controller").resolve("forced");
    }

    private static void mustBeRepeated(ControllerCluster cluster) {
        assertThatThrownBy(() -> cluster.start(2, Mode.RESTART))
                .isInstanceOfSatisfying(
                        ControllerStartException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.UNFINISHED));
    }

    @Test
    @Tag("slow")
    void whatWasBrokenOffMustBeRepeated() throws Exception {
        try (ControllerCluster cluster = cluster(3, 0)) {
            List.of(1, 2, 3).forEach(cluster::stop);
            Files.writeString(forced(cluster), "1 3");
            mustBeRepeated(cluster);

            // So far that it votes alone, and nothing has been passed over.
            cluster.start(2, Mode.FORCE);
            Members alone = new Members(List.of(Peers.voter(new NodeId(2), "host:1")), List.of());
            cluster.raft(2).inside().electAmong(alone, 1_000);
            assertThat(cluster.controller(2).awaitReady(Duration.ofSeconds(20))).isTrue();
            cluster.stop(2);
            mustBeRepeated(cluster);

            takeOver(cluster, 2, 1, 3);
            assertThat(state(cluster, 2).nodes()).hasSize(1);
            assertThat(forced(cluster)).doesNotExist();
        }
    }
}
