package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ChangeSet;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.launch.ReadyLine;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * F42: voters of the controller lose their disks under load. They restart first without permission
 * to create anything new, then with default settings and a list of all nodes. A single lost voter
 * must be replaced by a new one. Two lost voters are a majority, and must not start a second
 * history.
 */
final class WipedVoters {
    private static final int CANNOT_START = 1;
    private static final Duration ON_THE_WAY = Duration.ofSeconds(1);
    private static final Duration WATCHED = Duration.ofSeconds(30);
    private static final Duration WATCHED_BRIEFLY = Duration.ofSeconds(10);

    private final Trial trial;
    private final Stage stage;
    private final List<Node> wiped;

    /** Each round has its own cluster, since the previous one may be beyond repair. */
    private WipedVoters(Trial trial, int round, int count) throws Exception {
        this.trial = trial;
        stage =
                trial.stageOn(
                        index -> trial.work().resolve("round-" + round + "/data-" + (index + 1)),
                        ClusterOptions.direct(3),
                        USUAL);
        int kept = stage.controllerLeader().index();
        wiped =
                Arrays.stream(stage.cluster().others(kept))
                        .limit(count)
                        .mapToObj(stage.cluster()::node)
                        .toList();
    }

    static void play(Trial trial) throws Exception {
        for (int round = 0; round < trial.rounds(); round++) {
            if (round % 2 == 0) {
                new WipedVoters(trial, round, 1).one();
            } else {
                new WipedVoters(trial, round, 2).two();
            }
        }
    }

    private void one() throws Exception {
        Node node = wiped.getFirst();
        String old = stage.view().describe(node).id();
        wipe();
        refuse();
        stage.awaitTraffic(500);
        byDefault();
        node.awaitReady();
        String now = stage.view().describe(node).id();
        trial.expect(!now.equals(old), node.name() + " is treated as the old node: " + now);
        trial.note(
                "one voter lost its disk: refused, and by default joins as node "
                        + now
                        + " instead of "
                        + old);
        stage.removeForEver(old);
        stage.awaitServing();
        stage.awaitWhole();
        Replicas.finish(trial, stage);
    }

    private void two() throws Exception {
        wipe();
        Thread.sleep(ON_THE_WAY);
        long acked = stage.recorder().acks().total();
        refuse();
        byDefault();
        Duration watched = trial.isShort() ? WATCHED_BRIEFLY : WATCHED;
        boolean begun =
                Stage.await(watched, () -> stage.recorder().acks().total() > acked || canChange());
        trial.expect(!begun, "two voters without data and one other node accept changes or writes");
        for (Node node : wiped) {
            trial.expect(
                    node.log().lines().noneMatch(ReadyLine::matches),
                    node.name() + " serves, although it belongs to no cluster:\n" + node.log());
        }
        trial.note(
                "two voters lost their disks: refused, and by default nothing is written or"
                        + " changed for "
                        + watched.toSeconds()
                        + " s");
        stage.judgeWhatWasSeen();
        for (Node node : stage.cluster().nodes()) {
            if (node.isAlive()) {
                node.kill();
            }
        }
    }

    private void wipe() throws Exception {
        stage.awaitTraffic(500);
        for (Node node : wiped) {
            node.kill();
        }
        for (Node node : wiped) {
            node.wipe();
        }
    }

    private void refuse() throws Exception {
        for (Node node : wiped) {
            node.set("HADRON_NODE_CREATE", "false");
            node.begin();
        }
        for (Node node : wiped) {
            trial.expect(
                    node.awaitExit() == CANNOT_START,
                    node.name() + " starts, although its data is missing:\n" + node.log());
            node.set("HADRON_NODE_CREATE", "true");
        }
    }

    private void byDefault() throws Exception {
        for (Node node : wiped) {
            String others = stage.cluster().addresses(index -> index != node.index());
            node.set("HADRON_CLUSTER_JOIN", others);
            node.begin();
        }
    }

    private boolean canChange() {
        try (HadronClient client =
                stage.cluster()
                        .contact()
                        .builder()
                        .connectTimeout(Duration.ofSeconds(2))
                        .requestTimeout(Duration.ofSeconds(2))
                        .connect()) {
            client.admin()
                    .apply(
                            ChangeSet.of(
                                    "minority.yaml", "kind: Stream\nmetadata: {name: minority}\n"));
            return true;
        } catch (HadronException e) {
            return false;
        }
    }
}
