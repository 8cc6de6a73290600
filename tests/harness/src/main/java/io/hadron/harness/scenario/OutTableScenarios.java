package io.hadron.harness.scenario;

import io.hadron.fixtures.proxy.LinkKind;
import io.hadron.fixtures.proxy.Way;
import io.hadron.fixtures.proxy.WayFault;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.ClusterView;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.workload.OutTableLoad;
import io.hadron.harness.workload.WorkloadSpec;
import io.hadron.history.Observation;
import java.time.Duration;
import java.util.List;

/** Faults while producers repeat ids, and a group consumes in the order of keys. */
final class OutTableScenarios {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration CUT_OFF = Duration.ofMillis(300);

    @FunctionalInterface
    private interface Before {
        void kill(Stage stage, Node leader) throws Exception;
    }

    private OutTableScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.of(
                        "F75",
                        "ids out of order; kill -9 of the leader; all ids again",
                        "O1-O4 K1 K2",
                        5,
                        trial -> play(trial, ClusterOptions.direct(3), "integer", (_, _) -> {})),
                Scenario.of(
                        "F76",
                        "two producers send one id; the leader dies before the first is committed",
                        "O1-O4 K1 K2",
                        5,
                        trial ->
                                play(
                                        trial,
                                        ClusterOptions.proxied(3),
                                        "text",
                                        OutTableScenarios::cutOffFollowers)),
                Scenario.of(
                        "F78",
                        "ten million ids out of order; restart, new replica, trim",
                        "O5 O6 V3",
                        1,
                        ManyIds::play),
                Scenario.of(
                        "F79",
                        "producers repeat many batches in flight after a fail-over",
                        "O1-O4 P5 K1",
                        5,
                        trial ->
                                play(
                                        trial,
                                        ClusterOptions.proxied(3),
                                        "integer",
                                        OutTableScenarios::loseAnswers)));
    }

    private static void play(Trial trial, ClusterOptions cluster, String ids, Before before)
            throws Exception {
        Stage stage =
                trial.stage(cluster, WorkloadSpec.USUAL.withRate(50).withoutGroup())
                        .expectingErrors();
        OutTableLoad load = trial.closing(new OutTableLoad(stage.cluster().contact(), ids));
        for (int round = 0; round < trial.rounds(); round++) {
            awaitRows(trial, load);
            Node leader = leader(stage);
            before.kill(stage, leader);
            leader.kill();
            if (cluster.proxied()) {
                stage.cluster().network().heal();
            }
            awaitRows(trial, load);
            stage.heal(false);
            stage.awaitWhole();
        }
        List<Observation.Identified> records = load.end();
        Stage.await(SOON, () -> load.hasProcessed(records));
        load.recoverKey();
        trial.expect(
                Stage.await(SOON, () -> load.hasProcessed(records)),
                "C1: the group does not process all rows");
        load.close();
        stage.judge(load.history());
        load.problems().forEach(trial::problem);
        trial.note(
                "%d rows, %d receipts of duplicates".formatted(records.size(), load.duplicates()));
        stage.finish();
    }

    static Node leader(Stage stage) throws InterruptedException {
        int[] index = {ClusterView.NOBODY};
        if (!Stage.await(
                SOON,
                () ->
                        (index[0] = stage.view().leader(OutTableLoad.STREAM, 0))
                                != ClusterView.NOBODY)) {
            throw new IllegalStateException("no node leads the OutTable stream");
        }
        return stage.cluster().node(index[0]);
    }

    private static void awaitRows(Trial trial, OutTableLoad load) throws InterruptedException {
        long before = load.confirmed();
        trial.expect(
                Stage.await(SOON, () -> load.confirmed() > before + 1_000),
                "V1: rows are not confirmed");
    }

    private static void cutOffFollowers(Stage stage, Node leader) throws InterruptedException {
        for (int other : stage.cluster().others(leader.index())) {
            stage.cluster().network().fault(leader.index(), other, LinkKind.PEER, WayFault.BLOCKED);
        }
        last(stage);
    }

    private static void loseAnswers(Stage stage, Node leader) throws InterruptedException {
        stage.cluster()
                .network()
                .fault(leader.index(), Way.OUTSIDE, LinkKind.CLIENT, WayFault.BLOCKED);
        last(stage);
    }

    private static void last(Stage stage) throws InterruptedException {
        Thread.sleep(CUT_OFF);
        if (stage.cluster().network().hits() == 0) {
            throw new IllegalStateException("the fault had no effect");
        }
    }
}
