package io.hadron.harness.scenario;

import io.hadron.client.StartAt;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.Node;
import io.hadron.harness.money.Audit;
import io.hadron.harness.money.Casualties;
import io.hadron.harness.money.Customers;
import io.hadron.harness.money.HttpApi;
import io.hadron.harness.money.Services;
import io.hadron.harness.money.Shop;
import io.hadron.harness.money.Staff;
import io.hadron.harness.workload.WorkloadSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * F109: orders pass restarts, kills, pauses, cancels and repeated events, and a ledger judges them.
 * The documents have no safety options, and the input has a short retention.
 */
final class BalancedBooks {
    /** A round has nine faults, each in a wave of orders. Five rounds pass 10,000 orders. */
    private static final int WAVE = 250;

    private static final int BRIEF_WAVE = 50;
    private static final Duration WAVE_TIME = Duration.ofSeconds(6);
    private static final int PAUSED_ORDERS = 5;
    private static final int EXAMPLES = 3;

    private final Trial trial;
    private final Stage stage;
    private final PipelineWatch watch;
    private final Services services = new Services();
    private final Casualties casualties = new Casualties();
    private final HttpApi nodes;
    private final Staff staff;
    private final Customers customers;
    private int killedInCalls;

    private BalancedBooks(Trial trial) throws Exception {
        this.trial = trial;
        stage =
                trial.stage(
                                ClusterOptions.direct(3)
                                        .with("HADRON_STORAGE_RETENTION_INTERVAL", "1s"),
                                WorkloadSpec.USUAL.withRate(20).withoutGroup(),
                                HttpApi::fixPort)
                        .expectingErrors();
        stage.apply(Shop.expiringDocuments());
        watch = new PipelineWatch(stage.cluster(), stage.client(), Shop.PIPELINE, FlowRun.SOON);
        nodes = trial.closing(HttpApi.of(stage.cluster()));
        staff = trial.closing(new Staff(stage.cluster(), nodes, services, trial.work()));
        customers = trial.closing(new Customers(stage.client(), services.ledger(), trial.seed()));
    }

    static void play(Trial trial) throws Exception {
        new BalancedBooks(trial).run();
    }

    private void run() throws Exception {
        for (int round = 1; round <= trial.rounds(); round++) {
            staff.fill();
            for (Node node : stage.cluster().nodes()) {
                amidOrders(
                        node.name() + " restarts",
                        () ->
                                trial.expect(
                                        node.stop() == 0, node.name() + " does not stop cleanly"));
            }
            int partitions = Shop.PARTITIONS + round;
            amidOrders(
                    "the input grows",
                    () ->
                            stage.applyInTime(
                                    Shop.expiringInput(partitions), "Stream/" + Shop.INPUT));
            amidOrders("the workflow pauses beyond the retention", this::pause);
            amidOrders(
                    "a leader is killed",
                    () -> {
                        Node leader =
                                stage.leader(Shop.INPUT, trial.random().nextInt(Shop.PARTITIONS));
                        casualties.nodeKilled(Instant.now());
                        leader.kill();
                    });
            amidOrders(
                    "all nodes are killed",
                    () -> {
                        casualties.nodeKilled(Instant.now());
                        PipelineScenarios.killAll(stage);
                    });
            for (Staff.Kind kind : Staff.Kind.values()) {
                amidOrders(
                        "the " + kind + " worker is killed",
                        () -> {
                            killedInCalls +=
                                    Stage.await(WAVE_TIME, () -> staff.isCalling(kind)) ? 1 : 0;
                            staff.kill(kind, casualties);
                        });
            }
        }
        customers.begin(0, WAVE_TIME);
        customers.await();
        judge();
    }

    /** Causes a fault while orders arrive and the last attempt of a shipment runs. */
    private void amidOrders(String what, Stage.Step fault) throws Exception {
        int before = services.slowCalls();
        customers.begin(trial.isShort() ? BRIEF_WAVE : WAVE, WAVE_TIME);
        trial.expect(
                Stage.await(FlowRun.SOON, () -> services.slowCalls() > before),
                "V1: orders do not reach their shipment");
        trial.say(Instant.now() + " " + what);
        fault.run();
        stage.heal(false);
        stage.awaitWhole();
        customers.await();
    }

    private void pause() throws Exception {
        PipelineAdmin pipelines = stage.client().admin().pipelines();
        pipelines.pause(Shop.PIPELINE);
        customers.begin(PAUSED_ORDERS, Duration.ofSeconds(1));
        customers.await();
        Thread.sleep(Shop.SHORT_RETENTION.multipliedBy(2));
        trial.expect(watch.figures().lag() > 0, "ledger W7: no order has outlasted the pause");
        pipelines.resume(Shop.PIPELINE);
    }

    private boolean hasInputExpired() {
        return stage.client().admin().offsets(Shop.INPUT, StartAt.first()).stream()
                .anyMatch(partition -> partition.lowMark() > 0);
    }

    private void judge() throws Exception {
        var audit = new Audit(stage.client(), services, casualties);
        long parked = watch.awaitRest().parked();
        List<String> breaches = audit.breaches();
        trial.note(
                "%s, %d parked; the services dropped %d repeated calls"
                        .formatted(audit.sums(), parked, services.ledger().totals().repeats()));
        trial.note(audit.causes());
        report(breaches);
        report(staff.problems());
        trial.expect(parked > 0, "the lost answers had no effect: no order is parked");
        trial.expect(killedInCalls > 0, "the kills had no effect: no worker was in a call");
        trial.expect(customers.cancels() > 0, "the cancels had no effect: none was confirmed");
        trial.expect(
                customers.partitions() > Shop.PARTITIONS,
                "the growth had no effect: no order is in a new partition");

        audit.resolveParked(nodes);
        PipelineInfo.Instances end = watch.awaitRest();
        trial.note("after resolving the parked ones, " + audit.sums());
        if (breaches.isEmpty()) {
            report(audit.breaches());
        }
        report(audit.imbalances(end));
        trial.expect(hasInputExpired(), "the retention had no effect: finished orders stay");
        trial.operated(services.ledger().totals().orders());
        staff.close();
        nodes.close();
        stage.finish();
    }

    /** Reports a few problems of each rule, so that a frequent one hides no other. */
    private void report(List<String> problems) {
        Map<String, Integer> counts = new TreeMap<>();
        for (String problem : problems) {
            if (counts.merge(problem.split(":", 2)[0], 1, Integer::sum) <= EXAMPLES) {
                trial.problem(problem);
            }
        }
        if (!counts.isEmpty()) {
            trial.note("problems by rule: " + counts);
        }
    }
}
