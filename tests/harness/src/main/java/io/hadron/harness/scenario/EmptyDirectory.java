package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import java.util.List;

/**
 * F29: a node starts with an empty data directory, for instance because its disk was not mounted.
 * It must never act as the old node: it either refuses to start or joins as a new node.
 */
final class EmptyDirectory {
    private static final int CANNOT_START = 1;
    private static final int FOREIGN_CHECKS = 20;

    private EmptyDirectory() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F29",
                        "an empty data directory after a restart",
                        "P1 P8; refused under the old id",
                        8,
                        EmptyDirectory::play));
    }

    static void play(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.direct(3), USUAL);
        for (int round = 0; round < trial.rounds(); round++) {
            stage.awaitTraffic(500);
            switch (round % 4) {
                case 0 -> {
                    Node node = stage.another(stage.leader());
                    refuses(trial, stage, node, "HADRON_NODE_CREATE", "there is no Hadron data");
                }
                case 1 -> isNew(trial, stage, stage.cluster().node(1 + trial.random().nextInt(2)));
                case 3 -> foundsAnother(trial, stage, stage.cluster().node(0));
                default -> {
                    // the first node was configured without nodes to join
                    Node first = stage.cluster().node(0);
                    first.set("HADRON_CLUSTER_JOIN", "");
                    refuses(
                            trial,
                            stage,
                            first,
                            "HADRON_CLUSTER_BOOTSTRAP",
                            "may not begin a cluster");
                }
            }
            stage.awaitServing();
            stage.awaitWhole();
        }
        Replicas.finish(trial, stage);
    }

    private static void refuses(Trial trial, Stage stage, Node node, String switchedOff, String why)
            throws Exception {
        node.kill();
        node.wipe();
        node.set(switchedOff, "false");
        node.begin();
        trial.expect(
                node.awaitExit() == CANNOT_START,
                node.name() + " starts, although its data is missing:\n" + node.log());
        String told = RotScenarios.error(node);
        trial.expect(told.contains(why), node.name() + " does not name the problem: " + told);
        trial.note(node.name() + " refuses: " + told);
        node.set(switchedOff, "true");
        stage.replace(node);
    }

    /** By default, a node with an empty directory joins as a new node. */
    private static void isNew(Trial trial, Stage stage, Node node) throws Exception {
        String old = stage.view().describe(node).id();
        node.kill();
        node.wipe();
        node.start();
        String now = stage.view().describe(node).id();
        trial.expect(!now.equals(old), node.name() + " is treated as the old node: " + now);
        trial.note(node.name() + " was node " + old + " and is node " + now);
        stage.removeForEver(old);
    }

    /**
     * Starts the first node with an empty directory. It has no nodes to join, so by default it
     * creates another cluster at the old address. Clients of the old cluster must ignore it.
     */
    private static void foundsAnother(Trial trial, Stage stage, Node first) throws Exception {
        String old = stage.view().describe(first).id();
        first.kill();
        first.wipe();
        first.set("HADRON_CLUSTER_JOIN", "");
        first.start();
        for (int i = 0; i < FOREIGN_CHECKS; i++) {
            stage.awaitTraffic(200);
            trial.expect(
                    stage.view().status().nodes().size() == 3,
                    "a client sees another cluster: " + stage.view().status().nodes());
        }
        trial.note(first.name() + " was node " + old + " and has created another cluster");
        stage.replace(first, old);
    }
}
