package io.hadron.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.stream.StreamController;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.ReplicaSet;
import io.hadron.history.History;
import io.hadron.simulation.CompactionRun;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.controller.CompactedSetup;
import io.hadron.simulation.controller.GroupView;
import io.hadron.simulation.controller.Load;
import io.hadron.simulation.controller.SimController;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Crash;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.FaultKind;
import io.hadron.simulation.world.Faults;
import io.hadron.simulation.world.Mixture;
import io.hadron.simulation.world.Scheduler;
import java.util.EnumSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica of a compacted stream is away for ten tombstone times, and then leads. */
class LongAbsenceTest {
    private static final long ABSENCE_MS = 10 * CompactedSetup.TOMBSTONE_MS;

    private final Scheduler scheduler = new Scheduler();
    private Cluster cluster;
    private SimController controller;
    private CompactionRun run;
    private long partition;

    private void start(long seed, PlantedBug bug) {
        var dice = new Dice(seed);
        var drawn = Mixture.draw(dice.split(), EnumSet.allOf(FaultKind.class), 4);
        var calm =
                new Mixture(
                        new Mixture.Size(4, 3),
                        drawn.deaths(),
                        drawn.wire(),
                        drawn.disks(),
                        drawn.control());
        var history = new History();
        cluster =
                new Cluster(
                        scheduler,
                        new Faults(dice.split(), calm),
                        dice.split(),
                        history,
                        bug,
                        Load.COMPACTION);
        controller = cluster.port().controller();
        partition = controller.compacted().partition();
        run =
                new CompactionRun(
                        cluster,
                        new Surroundings(
                                scheduler, cluster.clients(), cluster, history, dice.split()),
                        dice.split());
        pass(3_000);
    }

    private void pass(long ms) {
        long end = scheduler.now() + ms;
        until(() -> scheduler.now() >= end);
    }

    private void until(BooleanSupplier goal) {
        long deadline = scheduler.now() + 60_000;
        while (!goal.getAsBoolean()) {
            assertThat(scheduler.runNext(deadline)).as(() -> run.unfinished().toString()).isTrue();
        }
    }

    private GroupView view() {
        return controller.group(partition);
    }

    private StreamController on(NodeId node) {
        return cluster.process(node).partitions().partition(partition);
    }

    /** Returns a follower that does not lead the transaction controller either. */
    private NodeId follower() {
        NodeId decider = controller.group(controller.compacted().controller()).leader();
        return view().replicas().members().stream()
                .filter(node -> !node.equals(view().leader()) && !node.equals(decider))
                .findFirst()
                .orElseThrow();
    }

    private void cutOff(NodeId node) {
        for (NodeId other : cluster.nodes()) {
            cluster.links().cut(node, other);
            cluster.links().cut(other, node);
        }
    }

    private List<String> problemsWithLeader(NodeId node) {
        // A new leader that is far behind passes the lead on, so it is named again once it has
        // caught up.
        pass(1_000);
        controller.startTerm(partition, view().term(), node);
        pass(1_000);
        run.heal();
        for (int i = 0; i < 120 && !(cluster.isSettled() && run.unfinished().isEmpty()); i++) {
            pass(500);
        }
        assertThat(on(node).isServing()).isTrue();
        return Stream.of(run.finish(), run.unfinished(), cluster.audit().problems())
                .flatMap(List::stream)
                .toList();
    }

    private List<String> problemsAfterAnAbsence() {
        NodeId away = follower();
        until(() -> !on(away).intents().open().isEmpty());
        cutOff(away);
        pass(ABSENCE_MS);
        assertThat(on(view().leader()).compaction().compactedTo())
                .isGreaterThan(on(away).log().endOffset() + 100);
        cluster.kill(away, Crash.Kind.PROCESS);
        until(() -> cluster.process(away) != null);
        pass(500);
        cluster.links().heal();
        controller.startTerm(partition, view().term(), away);
        return problemsWithLeader(away);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void noDeletedKeyReturnsAndNoTransactionChanges(long seed) {
        start(seed, PlantedBug.NONE);
        assertThat(problemsAfterAnAbsence()).isEmpty();
    }

    @Test
    void timersAloneWouldReviveKeys() {
        start(1, PlantedBug.TOMBSTONES_BY_TIMER);
        assertThat(problemsAfterAnAbsence()).anyMatch(problem -> problem.startsWith("L2"));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    @Tag("slow")
    void aLearnerWhoseLeaderChangesHalfwayAgrees(long seed) {
        start(seed, PlantedBug.NONE);
        NodeId learner =
                cluster.nodes().stream()
                        .filter(node -> !view().replicas().contains(node))
                        .findFirst()
                        .orElseThrow();
        long half = on(view().leader()).log().committedEnd() / 2;
        controller.addLearner(partition, learner);
        until(() -> on(learner) != null && on(learner).log().endOffset() >= half);
        cutOff(learner);
        controller.startTerm(partition, view().term(), follower());
        pass(ABSENCE_MS);
        cluster.links().heal();
        until(() ->
                view().ready().contains(learner)
                        && controller
                                .group(controller.compacted().consumers())
                                .ready()
                                .contains(learner));
        NodeId leaving = follower();
        controller.changeSet(
                partition,
                new ReplicaSet(
                        cluster.nodes().stream().filter(node -> !node.equals(leaving)).toList()),
                view().leader());

        assertThat(problemsWithLeader(learner)).isEmpty();
    }
}
