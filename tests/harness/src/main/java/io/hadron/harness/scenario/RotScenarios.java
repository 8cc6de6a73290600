package io.hadron.harness.scenario;

import io.hadron.fixtures.disk.LoopDisk;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import java.nio.file.Path;
import java.util.List;

/** Nodes that return with damaged, missing or old data: F22, F30, F48. */
final class RotScenarios {
    private static final int CANNOT_START = 1;

    private RotScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F22",
                        "crash of a machine whose node does not sync its writes; the node"
                                + " returns as a learner",
                        "P1; rule R7",
                        5,
                        MachineCrash::play,
                        Need.LOOP_DISK),
                Scenario.of(
                        "F30",
                        "a disk is replaced by an old backup",
                        "P1 P8; refused",
                        3,
                        RotScenarios::oldImage,
                        Need.LOOP_DISK),
                Scenario.of(
                        "F48",
                        "the metadata of a node is missing or damaged when it starts",
                        "P1; no data deleted",
                        4,
                        MetadataGone::play));
    }

    /**
     * Starts a node with damaged data. It must either serve all its data or name the problem; then
     * it is replaced by a new node.
     */
    static void comeBack(Trial trial, Stage stage, Node node) throws Exception {
        node.begin();
        try {
            node.awaitReady();
            trial.note(node.name() + " serves again");
        } catch (IllegalStateException e) {
            boolean told = node.log().contains("error: ");
            trial.expect(
                    told,
                    node.name() + " does not name the reason why it cannot start:\n" + node.log());
            trial.note(node.name() + " refuses: " + error(node));
            stage.replace(node);
        }
        stage.awaitServing();
        stage.awaitWhole();
    }

    static String error(Node node) {
        return node.log()
                .lines()
                .filter(line -> line.startsWith("error: "))
                .findFirst()
                .orElse("no error message");
    }

    static void oldImage(Trial trial) throws Exception {
        var disks = new DiskScenarios.Disks(trial);
        Stage stage = DiskScenarios.onDisks(trial, disks, ClusterOptions.direct(3));
        for (int round = 0; round < trial.rounds(); round++) {
            stage.awaitTraffic(300);
            Node node = stage.another(stage.leader());
            LoopDisk disk = disks.disk(node);
            Path copy = trial.work().resolve("old.img");
            LargeRecords.reach(trial, stage, List.of(node));
            node.stop();
            disk.save(copy);
            node.start();
            stage.awaitWhole();
            stage.awaitTraffic(500);
            node.kill();
            disk.restore(copy);
            node.begin();
            trial.expect(
                    node.awaitExit() == CANNOT_START && error(node).contains("is an old copy"),
                    "a node takes part with an old copy of its data:\n" + node.log());
            trial.note(node.name() + " refuses: " + error(node));
            stage.replace(node);
            stage.awaitServing();
            stage.awaitWhole();
        }
        Replicas.finish(trial, stage);
    }
}
