package io.hadron.raft.controller;

import static io.hadron.raft.controller.ControllerCluster.await;
import static io.hadron.raft.controller.ControllerCluster.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand.AllocateProducerIds;
import io.hadron.core.model.NodeId;
import io.hadron.raft.ControllerConfig.Mode;
import io.hadron.raft.ControllerConfig.Timing;
import io.hadron.raft.host.SegmentSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that are so far behind that the log they lack is gone. */
@Timeout(60)
@Tag("slow")
class ControllerLagTest {
    private static final Timing SHORT_LOG =
            new Timing(Duration.ofMillis(300), Duration.ofSeconds(10), 10, 5);

    @TempDir Path dir;

    private long segmentBytes;

    @BeforeEach
    void shortSegments() {
        segmentBytes = SegmentSize.set(256);
    }

    @AfterEach
    void usualSegments() {
        SegmentSize.set(segmentBytes);
    }

    private static long firstInLog(ControllerCluster cluster, int node) {
        return cluster.raft(node).view().division().getRaftLog().getStartIndex();
    }

    private static long next(ControllerCluster cluster, int node) {
        return cluster.raft(node).view().division().getRaftLog().getNextIndex();
    }

    @Test
    void aNodeFarBehindTakesTheWholeStateAndGoesOn() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, SHORT_LOG, 3, 1)) {
            for (int round = 0; round < 2; round++) {
                for (int behind : new int[] {cluster.follower(), 4}) {
                    cluster.stop(behind);
                    int leader = cluster.leader();
                    for (int i = 0; i < 60; i++) {
                        String name = "s" + round + "-" + behind + "-" + i;
                        cluster.run(leader, Wishes.apply(name, Wishes.stream(name, 1)));
                    }
                    assertThat(firstInLog(cluster, leader)).isPositive();
                    cluster.start(behind, Mode.RESTART);
                    cluster.assertEqualStates();
                    assertThat(cluster.node(behind).replaced).isNotEmpty();
                    cluster.run(behind, new AllocateProducerIds(1));
                    // What was taken over is whole on disk, also when nothing was logged since.
                    cluster.restart(behind);
                    cluster.assertEqualStates();
                }
            }
            cluster.assertNothingFatal();
        }
    }

    /**
     * The log begins with exactly the entry that a node lacks, or with the one after it. With the
     * first, Ratis alone sends it neither entries nor a state (RATIS-2500).
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNodeAtTheBorderOfTheLogCatchesUp(int gone) throws Exception {
        // So large that nothing but a new term begins a new file, and whole files are dropped.
        SegmentSize.set(segmentBytes);
        // An unplanned election would shift the indexes.
        Timing calm = new Timing(Duration.ofSeconds(1), Duration.ofSeconds(10), 10, 5);
        try (ControllerCluster cluster = ControllerCluster.of(dir, calm, 3, 0)) {
            int behind = cluster.follower();
            int old = cluster.leader();
            cluster.run(old, new AllocateProducerIds(1));
            cluster.assertEqualStates();
            long lacks = next(cluster, behind);
            cluster.stop(behind);
            assertThat(next(cluster, old)).isEqualTo(lacks);
            for (int i = 0; i < gone; i++) {
                cluster.run(old, new AllocateProducerIds(1));
            }
            done(cluster.controller(old).yieldLeadership());
            int leader = cluster.leader();
            assertThat(leader).isNotEqualTo(old);
            while (firstInLog(cluster, leader) < lacks) {
                cluster.run(leader, new AllocateProducerIds(1));
            }
            assertThat(firstInLog(cluster, leader)).isEqualTo(lacks + gone);
            ControllerCluster.Node back = cluster.start(behind, Mode.RESTART);
            cluster.assertEqualStates();
            assertThat(firstInLog(cluster, leader)).isEqualTo(lacks + gone);
            assertThat(back.replaced).as("whole states").hasSize(gone);
            cluster.assertNothingFatal();
        }
    }

    /** Once before the state that it takes up is in its store, and once just after. */
    @Test
    void aNodeThatDiesTwiceWhileItTakesUpAStateGoesOn() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, SHORT_LOG, 3, 0)) {
            int behind = cluster.follower();
            int leader = cluster.leader();
            cluster.stop(behind);
            for (int i = 0; i < 60; i++) {
                cluster.run(leader, Wishes.apply("r" + i, Wishes.stream("s" + i, 1)));
            }
            for (boolean written : new boolean[] {false, true}) {
                cluster.stores = store -> new DyingStore(store, written);
                ControllerCluster.Node dying = cluster.start(behind, Mode.RESTART);
                await("its end", () -> !dying.fatal.isEmpty());
                assertThat(dying.fatal).first().isInstanceOf(DyingStore.Death.class);
                assertThat(dying.replaced).isEmpty();
                cluster.stop(behind);
                cluster.run(leader, new AllocateProducerIds(1));
            }
            cluster.stores = UnaryOperator.identity();
            cluster.start(behind, Mode.RESTART);
            cluster.assertEqualStates();
            cluster.run(behind, new AllocateProducerIds(1));
            cluster.restart(behind);
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }

    /** Released versions wrote files of 16 MiB. */
    @Test
    void aFileAboveTheSizeLimitIsReadAndThenDropped() throws Exception {
        SegmentSize.set(16 << 20);
        try (ControllerCluster cluster = ControllerCluster.of(dir, SHORT_LOG, 1, 0)) {
            for (int i = 0; i < 60; i++) {
                cluster.run(1, Wishes.apply("r" + i, Wishes.stream("s" + i, 1)));
            }
            long end = next(cluster, 1);
            SegmentSize.set(256);
            cluster.restart(1);
            assertThat(next(cluster, 1)).isGreaterThanOrEqualTo(end);
            for (int i = 0; i < 60; i++) {
                cluster.run(1, new AllocateProducerIds(1));
            }
            await("a shorter log", () -> firstInLog(cluster, 1) >= end);
            cluster.assertNothingFatal();
        }
    }

    @Test
    void aNewNodeJoinsAShortLog() throws Exception {
        try (ControllerCluster cluster = ControllerCluster.of(dir, SHORT_LOG, 1, 0)) {
            for (int i = 0; i < 100; i++) {
                cluster.run(1, Wishes.apply("r" + i, Wishes.stream("s" + i, 3)));
            }
            cluster.join(2);
            done(cluster.controller(2).promote(new NodeId(2)));
            cluster.assertEqualStates();
            cluster.restart(2);
            cluster.assertEqualStates();
            cluster.assertNothingFatal();
        }
    }
}
