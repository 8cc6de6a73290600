package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.fixtures.disk.LoopDisk;
import io.hadron.fixtures.disk.SyncFault;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import java.util.ArrayList;
import java.util.List;

/** Power failures and failing syncs: F20, F21, F26. Also provides disks for other scenarios. */
final class DiskScenarios {
    private static final long DISK_BYTES = 2L << 30;
    private static final int REPLICAS = 3;
    private static final int STORAGE_FAILED = 70;
    private static final int CONTROLLER_FAILED = 71;

    private DiskScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F20",
                        "power cut of all nodes at once, under load",
                        "P1-P8 C1-C7",
                        10,
                        DiskScenarios::powerCutOfAll,
                        Need.LOOP_DISK),
                Scenario.of(
                        "F21",
                        "power cut of one node, and a pause of another so that the first must be in the quorum",
                        "P1 P2 P8",
                        10,
                        DiskScenarios::powerCutOfOne,
                        Need.LOOP_DISK),
                Scenario.of(
                        "F26",
                        "fsync fails once (EIO), then works again",
                        "P1 P3; the node ends",
                        5,
                        DiskScenarios::syncFails,
                        Need.COMPILER));
    }

    /** The disks of all nodes. */
    static final class Disks {
        private final Trial trial;
        private final List<LoopDisk> made = new ArrayList<>();

        Disks(Trial trial) {
            this.trial = trial;
        }

        void make(int index) {
            try {
                LoopDisk disk =
                        LoopDisk.make(trial.work().resolve("disks"), "disk-" + index, DISK_BYTES);
                made.add(disk);
                trial.closing(disk);
            } catch (Exception e) {
                throw new IllegalStateException("no disk for node " + index, e);
            }
        }

        LoopDisk disk(Node node) {
            return made.get(node.index());
        }

        /**
         * Cuts the power of some nodes. Suspends the processes first: ext4 sometimes reports
         * success for a sync that runs during the shutdown, and a running node would acknowledge
         * lost data. A machine without power cannot do that.
         */
        void failPower(List<? extends Node> nodes) throws Exception {
            for (Node node : nodes) {
                node.pause();
            }
            for (Node node : nodes) {
                disk(node).cutPower();
            }
            for (Node node : nodes) {
                node.kill();
            }
        }

        void powerOn(List<? extends Node> nodes) throws Exception {
            for (Node node : nodes) {
                disk(node).powerOn();
            }
        }
    }

    /**
     * Starts a cluster whose nodes have their own disks. The disks are unmounted after the nodes
     * have ended.
     */
    static Stage onDisks(Trial trial, Disks disks, ClusterOptions options) throws Exception {
        for (int i = 0; i < options.nodes(); i++) {
            disks.make(i);
        }
        return trial.stageOn(i -> disks.made.get(i).root().resolve("data"), options, USUAL);
    }

    static void powerCutOfAll(Trial trial) throws Exception {
        var disks = new Disks(trial);
        Stage stage = onDisks(trial, disks, ClusterOptions.direct(trial.nodes()));
        for (int round = 0; round < trial.rounds(); round++) {
            stage.awaitTraffic(100 + trial.random().nextInt(1_000));
            var large = LargeRecords.reach(trial, stage, stage.cluster().nodes());
            disks.failPower(stage.cluster().nodes());
            large.tell();
            disks.powerOn(stage.cluster().nodes());
            stage.heal(false);
            stage.awaitServing();
        }
        if (trial.nodes() <= REPLICAS) {
            Replicas.finish(trial, stage);
        } else {
            stage.finish();
        }
    }

    static void powerCutOfOne(Trial trial) throws Exception {
        var disks = new Disks(trial);
        Stage stage = onDisks(trial, disks, ClusterOptions.direct(3));
        for (int round = 0; round < trial.rounds(); round++) {
            stage.awaitTraffic(100 + trial.random().nextInt(500));
            Node leader = stage.leader();
            Node cut = stage.another(leader);
            var large = LargeRecords.reach(trial, stage, List.of(cut));
            disks.failPower(List.of(cut));
            large.tell();
            stage.awaitTraffic(100);
            disks.powerOn(List.of(cut));
            leader.pause(); // now nothing goes without the one that was cut
            cut.start();
            long before = stage.recorder().acks().total();
            stage.awaitServing();
            stage.awaitTraffic(trial.isShort() ? 500 : 5_000);
            trial.note(
                    "%d writes acknowledged by %s and one other, while %s was paused"
                            .formatted(
                                    stage.recorder().acks().total() - before,
                                    cut.name(),
                                    leader.name()));
            leader.resume();
            stage.heal(false);
            stage.awaitServing();
            stage.awaitWhole();
        }
        Replicas.finish(trial, stage);
    }

    static void syncFails(Trial trial) throws Exception {
        var options = ClusterOptions.direct(trial.nodes());
        List<SyncFault> faults = new ArrayList<>();
        Stage stage =
                trial.stage(
                        options,
                        USUAL,
                        node -> {
                            SyncFault fault =
                                    SyncFault.build(trial.work().resolve("fail-" + node.name()));
                            fault.environment().forEach(node::set);
                            faults.add(fault);
                        });
        for (int round = 0; round < trial.rounds(); round++) {
            stage.awaitTraffic(200);
            Node node = stage.leader();
            SyncFault fault = faults.get(node.index());
            stage.outageMs(() -> {
                fault.arm();
                int code = node.awaitExit();
                trial.expect(
                        code == STORAGE_FAILED || code == CONTROLLER_FAILED,
                        node.name() + " should end with 70 or 71, but ends with " + code);
                fault.disarm();
                if (trial.nodes() == 1) {
                    node.start();
                }
            });
            stage.heal(false);
            stage.awaitServing();
            stage.awaitWhole();
        }
        stage.finish();
    }
}
