package io.hadron.harness.scenario;

import io.hadron.fixtures.disk.JournalFrame;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import java.util.List;

/**
 * F11: two followers are down, and the machine of the last replica loses power before it has synced
 * its newest records. With {@code storage.sync: always} there are no unsynced records, so the nodes
 * run with {@code os}.
 */
final class LastReplica {
    private LastReplica() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F11",
                        "two followers out, the last replica loses its unsynced tail, all return",
                        "P1 P8; rule R7",
                        5,
                        LastReplica::play,
                        Need.LOOP_DISK));
    }

    static void play(Trial trial) throws Exception {
        var disks = new DiskScenarios.Disks(trial);
        Stage stage =
                DiskScenarios.onDisks(
                        trial, disks, ClusterOptions.direct(3).with("HADRON_STORAGE_SYNC", "os"));
        for (int round = 0; round < trial.rounds(); round++) {
            stage.awaitTraffic(2_000);
            Node last = stage.leader();
            long incarnation = stage.view().describe(last).details().incarnation();
            var large = LargeRecords.reach(trial, stage, List.of(last));
            for (int other : stage.cluster().others(last.index())) {
                stage.cluster().node(other).kill();
            }
            // the last replica continues alone and must not commit anything
            Thread.sleep(trial.isShort() ? 300 : 1_500);
            int before = commits(last);
            disks.failPower(List.of(last));
            large.tell();
            disks.powerOn(List.of(last));
            int after = commits(last);
            trial.note(
                    "%s: %d of %d commits of its journal are left"
                            .formatted(last.name(), after, before));
            trial.expect(after < before, "the fault had no effect: the whole log was on the disk");
            last.reboot();
            stage.heal(false);
            stage.awaitServing();
            stage.awaitWhole();
            trial.expect(
                    stage.view().describe(last).details().incarnation() > incarnation,
                    "R7: " + last.name() + " is treated as if it had lost nothing");
        }
        Replicas.finish(trial, stage);
    }

    private static int commits(Node node) {
        return JournalFrame.all(node.data().resolve("store")).size();
    }
}
