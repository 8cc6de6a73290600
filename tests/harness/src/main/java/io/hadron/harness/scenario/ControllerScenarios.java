package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.client.HadronClient;
import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.WayFault;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.SchemaLoad;
import java.time.Duration;
import java.util.List;

/** Faults of the cluster controller: F40 to F43, F47, F125 and F126. */
final class ControllerScenarios {
    private static final Duration SCHEMA_PAUSE = Duration.ofMillis(50);

    private ControllerScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F96",
                        "a token revoked under load, also while a node is cut off from the controller",
                        "X5 V1 P1",
                        4,
                        Revocations::play),
                Scenario.of(
                        "F40",
                        "the controller's leader killed, paused, cut off (also one way) during changes of the schema",
                        "X1 X2 P1",
                        15,
                        ControllerScenarios::controllerLeader),
                Scenario.of(
                        "F41",
                        "the controller loses a minority of its nodes, then the majority, and"
                                + " recovers",
                        "V1 P1",
                        6,
                        ControllerScenarios::withoutMajority),
                Scenario.of(
                        "F42",
                        "one or two voters lose their disks under load, and restart with and"
                                + " without permission to join as new nodes",
                        "P1 P8; refused; no second history",
                        2,
                        WipedVoters::play),
                Scenario.elsewhere(
                        "F43",
                        "a node behind the purged part of the controller's log; killed while it catches up",
                        "X4",
                        "runs in the tests of raft-controller, which shorten the log"),
                Scenario.of(
                        "F47",
                        "streams deleted and created again while a node is cut off with old"
                                + " metadata",
                        "X3, no loop",
                        5,
                        ControllerScenarios::staleMetadata),
                Scenario.of(
                        "F125",
                        "the controller's leader killed while the other voters cannot store a vote",
                        "V1 X1",
                        3,
                        ElectionFaults::votesNotStored),
                Scenario.of(
                        "F126",
                        "a voter of the controller gets a new entry and a request for its vote at once",
                        "X1 V1",
                        2,
                        ElectionFaults::entryAndVoteAtOnce,
                        Need.PLAIN_PORTS));
    }

    static void controllerLeader(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.proxied(trial.nodes()), USUAL);
        SchemaLoad schema = trial.closing(new SchemaLoad(stage.cluster().contact(), SCHEMA_PAUSE));
        for (int round = 0; round < trial.rounds(); round++) {
            awaitChanges(trial, schema, 3);
            Node node = stage.controllerLeader();
            switch (round % 5) {
                case 0 -> node.kill();
                case 1 -> node.pause();
                case 2 -> stage.cluster().isolate(node.index());
                case 3 -> oneWay(stage, node, true);
                default -> oneWay(stage, node, false);
            }
            if (trial.nodes() > 1) {
                awaitChanges(trial, schema, 3);
            }
            stage.heal(true);
            stage.awaitServing();
            stage.awaitWhole();
        }
        schema.check().forEach(trial::problem);
        trial.note(schema.applied() + " change sets applied");
        stage.finish();
    }

    /**
     * Blocks one direction of a node's links.
     *
     * @param out whether to block outgoing instead of incoming data
     */
    private static void oneWay(Stage stage, Node node, boolean out) {
        for (int other : stage.cluster().others(node.index())) {
            int from = out ? node.index() : other;
            int to = out ? other : node.index();
            stage.cluster().network().fault(from, to, WayFault.BLOCKED);
        }
    }

    private static void awaitChanges(Trial trial, SchemaLoad schema, int more)
            throws InterruptedException {
        int before = schema.applied();
        trial.expect(
                Stage.await(Duration.ofSeconds(60), () -> schema.applied() >= before + more),
                "V1: the schema cannot be changed");
    }

    static void withoutMajority(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.proxied(3), USUAL);
        SchemaLoad schema = trial.closing(new SchemaLoad(stage.cluster().contact(), SCHEMA_PAUSE));
        for (int round = 0; round < trial.rounds(); round++) {
            if (round % 2 == 0) {
                Node node = stage.another(stage.controllerLeader());
                node.kill();
                awaitChanges(trial, schema, 2);
            } else {
                cutControllers(stage);
                int before = schema.applied();
                stage.awaitTraffic(500); // partitions with a leader still accept writes
                Thread.sleep(trial.isShort() ? 1_000 : 10_000);
                int changes = schema.applied() - before; // one change may have been in progress
                trial.expect(changes <= 1, changes + " changes while there was no majority");
            }
            stage.heal(true);
            stage.awaitServing();
            awaitChanges(trial, schema, 2);
            stage.awaitWhole();
        }
        schema.check().forEach(trial::problem);
        Replicas.finish(trial, stage);
    }

    private static void cutControllers(Stage stage) {
        for (Node node : stage.cluster().nodes()) {
            for (int other : stage.cluster().others(node.index())) {
                stage.cluster().network().cut(node.index(), other, LinkKind.CONTROLLER);
            }
        }
    }

    /**
     * Checks that the node does not know the change, since the scenario would prove nothing
     * otherwise.
     */
    private static void expectStale(Trial trial, Stage stage, Node node) {
        try (HadronClient client = stage.connect(node.index())) {
            long known = client.admin().status().metadataVersion();
            long there = stage.view().status().metadataVersion();
            trial.expect(
                    known < there,
                    node.name() + " is not cut off: it knows metadata version " + known);
            trial.say("%s knows metadata version %d of %d".formatted(node.name(), known, there));
        }
    }

    static void staleMetadata(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.proxied(3), USUAL);
        for (int round = 0; round < trial.rounds(); round++) {
            Recreation again = new Recreation(stage, round);
            again.make("old");
            Node node = stage.another(stage.controllerLeader());
            stage.cluster().isolate(node.index());
            stage.awaitServing();
            again.deleteAndMakeAgain("new");
            expectStale(trial, stage, node);
            again.readThrough(node).stream()
                    .filter(value -> value.equals("old") && again.isSeenAnew())
                    .forEach(value -> trial.problem("X3: a stream created again shows old data"));
            stage.heal(true);
            stage.awaitServing();
            stage.awaitWhole();
            trial.expect(
                    again.readThrough(node).equals(List.of("new")),
                    "X3: a stream created again shows other records than those written to it");
        }
        Replicas.finish(trial, stage);
    }
}
