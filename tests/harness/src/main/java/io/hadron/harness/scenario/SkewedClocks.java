package io.hadron.harness.scenario;

import static io.hadron.harness.workload.WorkloadSpec.USUAL;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.harness.clock.WrongClock;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * F85: the nodes' wall clocks are days apart and jump while the nodes run. Monotonic clocks stay
 * right, as on real systems. Records that are kept for a day must not be deleted, and delays must
 * not end early.
 */
final class SkewedClocks {
    /**
     * Only one clock at a time may be wrong by more than a day. The cluster uses the time of most
     * clocks to compute the age of records, so it cannot cope with several such clocks.
     */
    private static final int MOST_HOURS = 72;

    private static final int HOURS_WITHIN_A_DAY = 20;
    private static final int[] FIRST = {-HOURS_WITHIN_A_DAY, 0, MOST_HOURS};
    private static final int JUMPS = 3;

    /** Only some random jumps show in a node's status, so a round goes on until one has. */
    private static final int MOST_JUMPS = 40;

    private static final long HOUR_MS = Duration.ofHours(1).toMillis();
    private static final int LEAST_HOURS_APART = 3;
    private static final Duration SEEN_WITHIN = Duration.ofSeconds(10);

    /** Delays that started before the clocks jumped must not end early because of the jump. */
    private static final Duration DELAYS_END_WITHIN = Duration.ofSeconds(9);

    private final Trial trial;
    private final List<WrongClock> clocks = new ArrayList<>();
    private final int[] hours;

    /** Error of each clock when its node was last started, in hours. */
    private final int[] hoursAtStart;

    private int seen;

    private SkewedClocks(Trial trial) {
        this.trial = trial;
        hours = new int[trial.nodes()];
        hoursAtStart = new int[trial.nodes()];
    }

    static void play(Trial trial) throws Exception {
        new SkewedClocks(trial).play();
    }

    private void play() throws Exception {
        ClusterOptions options =
                ClusterOptions.direct(trial.nodes())
                        .with("HADRON_STORAGE_RETENTION_INTERVAL", "1s");
        Stage stage = trial.stage(options, USUAL, this::prepare);
        LeaderChanges changes = trial.closing(new LeaderChanges(stage.view()));
        var kept = new KeptForADay(stage);
        for (int round = 0; round < trial.rounds(); round++) {
            stage.awaitTraffic(300);
            kept.write();
            Node node = stage.leader();
            node.kill();
            set(node.index(), any(node.index()));
            hoursAtStart[node.index()] = hours[node.index()];
            stage.heal(false);
            stage.awaitServing();
            for (int jump = 0; jump < (seen > 0 ? JUMPS : MOST_JUMPS); jump++) {
                jump(stage, trial.random().nextInt(hours.length));
                stage.awaitTraffic(100);
            }
            stage.awaitWhole();
            Thread.sleep(DELAYS_END_WITHIN);
            kept.check(trial);
        }
        trial.expect(seen > 0, "the fault had no effect: no node reported a wrong time");
        trial.note(seen + " jumps were visible in the status that a node reports");
        Replicas.finish(trial, stage, changes::withoutCutDelays);
        trial.note(changes.judged() + " redelivery delays checked");
        trial.expect(changes.judged() > 0, "no delay was checked");
    }

    private void prepare(Node node) throws IOException, InterruptedException {
        clocks.add(WrongClock.on(node, trial.work()));
        set(node.index(), FIRST[node.index() % FIRST.length]);
        hoursAtStart[node.index()] = hours[node.index()];
    }

    private int any(int index) {
        int most = MOST_HOURS;
        for (int other = 0; other < hours.length; other++) {
            if (other != index && Math.abs(hours[other]) > HOURS_WITHIN_A_DAY) {
                most = HOURS_WITHIN_A_DAY;
            }
        }
        return trial.random().nextInt(2 * most + 1) - most;
    }

    private void set(int index, int value) throws IOException {
        hours[index] = value;
        clocks.get(index).set(Duration.ofHours(value));
    }

    /**
     * Lets a clock jump while its node runs. The jump is visible in the uptime that the node
     * reports for another node.
     */
    private void jump(Stage stage, int index) throws Exception {
        int old = hours[index];
        set(index, any(index));
        int other = (index + 1) % hours.length;
        long apart = (long) hours[index] - hoursAtStart[other];
        if (hours[index] == old || apart < LEAST_HOURS_APART || other == index) {
            return;
        }
        String id = stage.view().describe(stage.cluster().node(other)).id();
        try (HadronClient asked = stage.connect(index)) {
            boolean told =
                    Stage.await(
                            SEEN_WITHIN,
                            () -> Math.abs(age(asked, id) - apart * HOUR_MS) < HOUR_MS);
            trial.expect(
                    told,
                    "the clock of node %d does not jump to %+d hours"
                            .formatted(index, hours[index]));
            seen += told ? 1 : 0;
        }
    }

    private static long age(HadronClient asked, String id) {
        return asked.admin().status().nodes().stream()
                .filter(node -> node.id().equals(id))
                .mapToLong(ClusterStatus.Node::uptimeMs)
                .findFirst()
                .orElse(0);
    }
}
