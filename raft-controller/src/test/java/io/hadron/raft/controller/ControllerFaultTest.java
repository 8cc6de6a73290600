package io.hadron.raft.controller;

import static io.hadron.raft.controller.ControllerCluster.await;
import static io.hadron.raft.controller.ControllerCluster.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataOutcome.ChangeSetApplied;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.controller.SubmitResult;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.Place;
import io.hadron.core.model.QualifiedName;
import io.hadron.launch.FileTrees;
import io.hadron.raft.ControllerConfig;
import io.hadron.raft.ControllerConfig.Mode;
import io.hadron.raft.ControllerConfig.Timing;
import io.hadron.raft.ControllerStartException;
import io.hadron.raft.ControllerStartException.Reason;
import io.hadron.raft.codec.CommandCodec;
import io.hadron.raft.host.RaftSettings;
import io.hadron.raft.machine.SlowFlushes;
import io.hadron.raft.membership.LeaderWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What goes wrong on nodes and between them, and Ratis alone would not bear. */
@Timeout(60)
@Tag("slow")
class ControllerFaultTest {
    private static final Timing PATIENT =
            new Timing(Timing.CLUSTER.electionTimeout(), Duration.ofSeconds(55));

    @TempDir Path dir;

    private ControllerCluster three() throws Exception {
        return ControllerCluster.of(dir, ControllerCluster.QUICK, 3, 0);
    }

    @Test
    void aVoterOnAnEmptyDiskIsRefusedAndReplacedUnderANewId() throws Exception {
        try (ControllerCluster cluster = three()) {
            int wiped = cluster.follower();
            cluster.stop(wiped);
            FileTrees.delete(cluster.dir(wiped));
            assertThatThrownBy(() -> cluster.start(wiped, Mode.RESTART))
                    .isInstanceOfSatisfying(
                            ControllerStartException.class,
                            e -> assertThat(e.reason()).isEqualTo(Reason.STORE_MISSING));
            int leader = cluster.leader();
            cluster.run(leader, Wishes.apply("r", Wishes.stream("s", 1)));
            done(cluster.controller(leader).remove(new NodeId(wiped)));
            cluster.join(4);
            done(cluster.controller(4).promote(new NodeId(4)));
            cluster.stop(leader);
            cluster.run(4, Wishes.apply("r2", Wishes.stream("s2", 1)));
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    /** Or one voter of three would commit, with the help of a node that does not count. */
    @Test
    void whoStandsInThePlaceOfADeadVoterDoesNotConfirmInItsName() throws Exception {
        Timing timing = new Timing(Duration.ofMillis(300), Duration.ofSeconds(3), 50_000, 10_000);
        try (ControllerCluster cluster = ControllerCluster.of(dir, timing, 3, 0)) {
            int leader = cluster.leader();
            List<Integer> others = cluster.others(leader);
            cluster.stop(others.getFirst());
            cluster.takePlace(4, others.getFirst());
            cluster.join(4);
            cluster.stop(others.getLast());
            assertThat(cluster.submit(leader, new AllocateProducerIds(1)))
                    .isNotInstanceOf(SubmitResult.Done.class);
            cluster.start(others.getLast(), Mode.RESTART);
            cluster.run(cluster.leader(), new AllocateProducerIds(1));
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    @Test
    void aFailedLogIsFatalAndTheOthersGoOn() throws Exception {
        try (ControllerCluster cluster = three()) {
            int leader = cluster.leader();
            ControllerCluster.Node broken = cluster.node(leader);
            SlowFlushes.on(
                    cluster.machine(leader),
                    () -> CompletableFuture.failedFuture(new IOException("EIO")));
            CompletableFuture<SubmitResult> result =
                    broken.controller
                            .submit(Wishes.apply("r", Wishes.stream("s", 1)))
                            .toCompletableFuture();
            await("fatal", () -> !broken.fatal.isEmpty());
            cluster.stop(leader);
            int other = cluster.leader();
            // Whatever became of the first attempt, the same change set takes effect once.
            cluster.run(other, Wishes.apply("r", Wishes.stream("s", 1)));
            assertThat(result.get(20, TimeUnit.SECONDS)).isNotNull();
            cluster.assertEqualStates();
        }
    }

    /** It is in the leader's log, and takes effect as soon as the disk goes on. */
    @Test
    void aCommandThatWaitsForTheDiskIsNotSaidToHaveFailed() throws Exception {
        Timing timing = new Timing(Duration.ofMillis(50), Duration.ofSeconds(6));
        try (ControllerCluster cluster = new ControllerCluster(dir, timing)) {
            cluster.start(1, Mode.BOOTSTRAP);
            cluster.run(1, Wishes.nodeStarted(1));
            CompletableFuture<Void> disk = new CompletableFuture<>();
            SlowFlushes.on(cluster.machine(1), () -> disk);
            SubmitResult result = cluster.submit(1, Wishes.apply("r", Wishes.stream("s", 1)));
            assertThat(result).isInstanceOf(SubmitResult.Unknown.class);
            disk.complete(null);
            await(
                    "the stream is there",
                    () -> cluster.controller(1).current().stream(QualifiedName.parse("s")) != null);
        }
    }

    /** Stopping ends the wait, not the command. */
    @Test
    void aCommandThatIsUnderWayAtAStopIsNotSaidToHaveFailed() throws Exception {
        try (ControllerCluster cluster = new ControllerCluster(dir, Timing.SINGLE_NODE)) {
            cluster.start(1, Mode.BOOTSTRAP);
            cluster.run(1, Wishes.nodeStarted(1));
            CompletableFuture<Void> disk = new CompletableFuture<>();
            CompletableFuture<Void> waits = new CompletableFuture<>();
            SlowFlushes.on(
                    cluster.machine(1),
                    () -> {
                        waits.complete(null);
                        return disk;
                    });
            CompletableFuture<SubmitResult> result =
                    cluster.controller(1)
                            .submit(Wishes.apply("r", Wishes.stream("s", 1)))
                            .toCompletableFuture();
            waits.get(20, TimeUnit.SECONDS);
            Thread stop = Thread.ofVirtual().start(() -> cluster.stop(1));
            assertThat(result.get(20, TimeUnit.SECONDS)).isInstanceOf(SubmitResult.Unknown.class);
            disk.complete(null);
            stop.join();
        }
    }

    @Test
    void aLeaderWithASlowDiskHandsOver() throws Exception {
        try (ControllerCluster cluster = three()) {
            int slow = cluster.leader();
            SlowFlushes.on(cluster.machine(slow), ControllerFaultTest::slowFlush);
            cluster.submit(cluster.follower(), new AllocateProducerIds(1));
            await("another leader", () -> cluster.leader() != slow);
            long start = System.nanoTime();
            cluster.run(cluster.leader(), new AllocateProducerIds(1));
            assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(3));
            assertThat(cluster.node(slow).duties).endsWith("end");
            cluster.assertNothingFatal();
        }
    }

    private static CompletableFuture<Void> slowFlush() {
        return new CompletableFuture<Void>().completeOnTimeout(null, 4, TimeUnit.SECONDS);
    }

    @Test
    void aLeaderThatAppliesNothingHandsOver() throws Exception {
        try (ControllerCluster cluster = three()) {
            int stuck = cluster.leader();
            int other = cluster.follower();
            CompletableFuture<Void> mayApply = new CompletableFuture<>();
            cluster.node(stuck).applying = mayApply::join;
            List<CompletableFuture<?>> asked = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                asked.add(
                        cluster.controller(other)
                                .submit(Wishes.apply("r" + i, Wishes.stream("s" + i, 1)))
                                .toCompletableFuture());
            }
            await("another leader", () -> cluster.leader() != stuck);
            CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                    .get(20, TimeUnit.SECONDS);
            assertThat(cluster.node(stuck).duties).endsWith("end");
            mayApply.complete(null);
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    @Test
    void aStopEndsAlthoughAThreadOfRatisHangs() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 1, 0)) {
            CompletableFuture<Void> hangs = new CompletableFuture<>();
            CompletableFuture<Void> mayApply = new CompletableFuture<>();
            ControllerCluster.Node node = cluster.node(1);
            node.applying =
                    () -> {
                        hangs.complete(null);
                        mayApply.join();
                    };
            try {
                var _ = cluster.controller(1).submit(Wishes.apply("r", Wishes.stream("s", 1)));
                hangs.get();
                cluster.stop(1);
            } finally {
                mayApply.complete(null);
            }

            await(
                    "the late close",
                    () ->
                            Thread.getAllStackTraces().keySet().stream()
                                    .noneMatch(thread -> thread.getName().equals("crc-close")));
            assertThat(node.fatal).isEmpty();
            assertThat(cluster.start(1, Mode.RESTART).controller.current().streams()).hasSize(1);
        }
    }

    @Test
    void aLeaderThatWorksLongOnAnEntryStays() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(LeaderWatch.class);
        Level before = logger.getLevel();
        ListAppender<ILoggingEvent> warnings = new ListAppender<>();
        warnings.start();
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 1, 0)) {
            cluster.node(1).applying =
                    () -> {
                        logger.setLevel(Level.WARN);
                        logger.addAppender(warnings);
                        long end =
                                System.nanoTime()
                                        + 5 * ControllerCluster.QUICK.electionTimeout().toNanos();
                        while (System.nanoTime() < end) {
                            Thread.onSpinWait();
                        }
                        logger.detachAppender(warnings);
                        logger.setLevel(before);
                    };
            var _ = cluster.controller(1).submit(Wishes.apply("r", Wishes.stream("s", 1)));
            cluster.run(1, new AllocateProducerIds(1));
            assertThat(warnings.list).isEmpty();
        }
    }

    /** The voter that comes first by its id is dead, and a promotion waits for a dead node. */
    @Test
    void whoTakesOverIsAliveAndWaitsForNoPromotion() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 3, 1)) {
            int leader = cluster.leader();
            cluster.stop(4);
            int voter = cluster.follower();
            cluster.stop(voter);
            await(
                    "the leader misses both",
                    () -> misses(cluster, leader, 4) && misses(cluster, leader, voter));
            var promotion = cluster.controller(leader).promote(new NodeId(4)).toCompletableFuture();
            long start = System.nanoTime();
            done(cluster.controller(leader).yieldLeadership());
            assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(10));
            assertThat(promotion).isNotDone();
            assertThat(cluster.leader()).isNotEqualTo(leader);
        }
    }

    private static boolean misses(ControllerCluster cluster, int leader, int node) {
        var role = cluster.raft(leader).view().division().getInfo().getRoleInfoProto();
        return role.getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getId().getId().toStringUtf8().equals("n" + node))
                .anyMatch(follower ->
                        follower.getLastRpcElapsedTimeMs()
                                > ControllerCluster.QUICK.electionTimeout().toMillis());
    }

    @Test
    void aLeaderThatIsCutOffAnswersNothingOld() throws Exception {
        try (Wires wires = new Wires();
                ControllerCluster cluster = ControllerCluster.of(dir, Timing.CLUSTER, 3, 0)) {
            int old = cluster.leader();
            List<Integer> others = cluster.others(old);
            wires.cut(old, others);
            CompletableFuture<MetadataView> early =
                    cluster.controller(old).fresh().toCompletableFuture();
            CompletableFuture<SubmitResult> lost =
                    cluster.controller(old)
                            .submit(Wishes.apply("lost", Wishes.stream("lost", 1)))
                            .toCompletableFuture();
            await(
                    "another leader",
                    () -> others.stream().anyMatch(n -> cluster.controller(n).isLeader()));
            await("the old one stops", () -> !cluster.controller(old).isLeader());
            int next =
                    others.stream()
                            .filter(n -> cluster.controller(n).isLeader())
                            .findFirst()
                            .orElseThrow();
            cluster.run(next, Wishes.apply("new", Wishes.stream("new", 1)));
            CompletableFuture<MetadataView> late =
                    cluster.controller(old).fresh().toCompletableFuture();
            assertThat(wires.dropped()).isPositive();
            assertThat(late).isNotDone();
            wires.heal();
            assertThat(late.get(20, TimeUnit.SECONDS).stream(QualifiedName.parse("new")))
                    .isNotNull();
            assertThat(early)
                    .satisfiesAnyOf(
                            read -> assertThat(read).isCompletedExceptionally(),
                            read -> assertThat(read).succeedsWithin(Duration.ofSeconds(20)));
            // It was repeated until it went through; or it is not known, and may not be there.
            if (lost.get(30, TimeUnit.SECONDS) instanceof SubmitResult.Done done) {
                assertThat(((ChangeSetApplied) done.outcome()).changes()).isNotEmpty();
            }
            cluster.assertEqualStates();
            assertThat(cluster.node(old).duties).containsExactly("begin", "end");
            cluster.assertNothingFatal();
        }
    }

    @Test
    void withoutAMajorityACommandIsNotTakenOrNotKnown() throws Exception {
        ControllerConfig.Timing brief =
                new ControllerConfig.Timing(Duration.ofMillis(300), Duration.ofSeconds(2));
        try (ControllerCluster cluster = ControllerCluster.of(dir, brief, 3, 0)) {
            int leader = cluster.leader();
            int follower = cluster.follower();
            for (int other : cluster.others(follower)) {
                if (other != leader) {
                    cluster.stop(other);
                }
            }
            cluster.stop(leader);
            await("no leader", () -> cluster.controller(follower).leader() == null);
            assertThat(cluster.submit(follower, new AllocateProducerIds(1)))
                    .isNotInstanceOf(SubmitResult.Done.class);
            assertThat(cluster.controller(follower).fresh()).failsWithin(Duration.ofSeconds(10));
        }
    }

    @Test
    void listenersAndDemotedVotersOutliveTheirLeader() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, ControllerCluster.QUICK, 4, 1)) {
            int leader = cluster.leader();
            int demoted =
                    cluster.others(leader).stream().filter(n -> n != 5).findFirst().orElseThrow();
            done(cluster.controller(demoted).demote(new NodeId(demoted)));
            cluster.stop(leader);
            int next = cluster.leader();
            assertThat(next).isNotEqualTo(5).isNotEqualTo(demoted);
            for (int node : List.of(5, demoted, next)) {
                cluster.run(node, new AllocateProducerIds(1));
            }
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
            // And again, now that they have heard of the second leader.
            cluster.start(leader, Mode.RESTART);
            assertThat(cluster.controller(leader).awaitReady(Duration.ofSeconds(20))).isTrue();
            cluster.stop(next);
            cluster.run(5, new AllocateProducerIds(1));
            cluster.assertNothingFatal();
        }
    }

    @Test
    void ifRatisClosesItselfTheProcessMustEnd() throws Exception {
        try (ControllerCluster cluster = three()) {
            int node = cluster.follower();
            cluster.raft(node).view().division().close();
            await("fatal", () -> !cluster.node(node).fatal.isEmpty());
            assertThat(cluster.node(node).fatal.getFirst()).hasMessageContaining("Ratis closed");
            cluster.run(cluster.leader(), new AllocateProducerIds(1));
        }
    }

    @Test
    void aVoterThatWasRemovedWhileItWasCutOffEndsWithThatReason() throws Exception {
        try (Wires wires = new Wires();
                ControllerCluster cluster = three()) {
            int node = cluster.follower();
            wires.cut(node, cluster.others(node));
            done(cluster.controller(cluster.leader()).remove(new NodeId(node)));
            wires.heal();
            await("fatal", () -> !cluster.node(node).fatal.isEmpty());
            assertThat(cluster.node(node).fatal.getFirst())
                    .hasMessageContaining("this node was removed from its cluster");
        }
    }

    @Test
    @Timeout(180)
    void theLargestCommandsTravel() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, PATIENT, 3, 0)) {
            List<DesiredObject> large = new ArrayList<>();
            for (int i = 0; i < 7_000; i++) {
                Origin origin =
                        new Origin(new Place("f" + i + "x".repeat(450), 1, 1), new TreeMap<>());
                large.add(Wishes.stream("s" + i, 1).withOrigin(origin));
            }
            ChangeSet changes = ChangeSet.apply("l", large, ChangeSet.Options.NONE);
            assertThat(CommandCodec.encode(ApplyChangeSet.of(changes, 0)).length)
                    .isBetween(3 << 20, RaftSettings.MAX_COMMAND_BYTES);
            cluster.run(cluster.follower(), ApplyChangeSet.of(changes, 0));
            cluster.assertEqualStates();
        }
    }
}
