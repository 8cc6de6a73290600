package io.hadron.harness.scenario;

import io.hadron.client.admin.PipelineInfo;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.orders.Order;
import io.hadron.harness.orders.OrderChecker;
import io.hadron.harness.orders.OrderCrew;
import io.hadron.harness.orders.OrderLoad;
import io.hadron.harness.workload.WorkloadSpec;
import java.util.List;

/** F106: worker processes and nodes are killed under the order workflow. */
final class OrderKills {
    private static final int PARTITIONS = 3;
    private static final int PROGRESS = 30;

    private final Trial trial;
    private final Stage stage;
    private final PipelineWatch watch;
    private final OrderCrew crew;
    private final OrderLoad load;

    private OrderKills(Trial trial) throws Exception {
        this.trial = trial;
        stage =
                trial.stage(
                                ClusterOptions.direct(3),
                                WorkloadSpec.USUAL.withRate(50).withoutGroup())
                        .expectingErrors();
        stage.apply(Order.documents(PARTITIONS));
        watch = new PipelineWatch(stage.cluster(), stage.client(), Order.PIPELINE, FlowRun.SOON);
        crew = trial.closing(new OrderCrew(stage.cluster(), trial.work()));
        load = trial.closing(new OrderLoad(stage.client(), trial.seed()));
    }

    static void play(Trial trial) throws Exception {
        new OrderKills(trial).run();
    }

    private void run() throws Exception {
        heal();
        for (int round = 0; round < trial.rounds(); round++) {
            crew.killOldest();
            awaitMoving();
            killLeader(Order.INPUT, trial.random().nextInt(PARTITIONS));
            killLeader(round % 2 == 0 ? "shop/refunds" : "shop/stock", 0);
            PipelineScenarios.killAll(stage);
            crew.close();
            heal();
        }
        finish();
    }

    private void killLeader(String stream, int partition) throws Exception {
        // The kill then meets approvals and refunds on their way.
        load.release();
        stage.leader(stream, partition).kill();
        awaitMoving();
        heal();
    }

    private void heal() throws Exception {
        stage.heal(false);
        stage.awaitWhole();
        crew.fill();
        watch.await("V1: a worker has ended, or gets no task", _ -> crew.isAtWork());
        awaitMoving();
    }

    private void awaitMoving() throws InterruptedException {
        long before = watch.figures().instances().done();
        watch.await(
                "V1: orders are not shipped", now -> now.instances().done() >= before + PROGRESS);
    }

    private void finish() throws Exception {
        List<Order> orders = load.stop();
        PipelineInfo.Instances end =
                watch.await(
                                "W5: not all orders end",
                                now -> {
                                    load.release();
                                    return now.lag() + now.instances().open() + now.unplaced() == 0;
                                })
                        .instances();
        crew.close();
        OrderChecker streams = OrderChecker.read(stage.client());
        streams.problems(orders).stream().limit(FlowRun.MAX_PROBLEMS).forEach(trial::problem);
        long doubled =
                orders.stream().filter(order -> order.fate() == Order.Fate.APPROVED_LATE).count();
        trial.expect(
                end.started() == orders.size()
                        && end.duplicates() == doubled
                        && end.unclaimed() == 0
                        && end.done() == streams.shipments().size(),
                "W3: %d orders, %d duplicates and %d shipments are counted as %s"
                        .formatted(orders.size(), doubled, streams.shipments().size(), end));
        int repeated = crew.repeatedCalls();
        trial.expect(repeated > 0, "the faults had no effect: no task ran twice");
        trial.note(
                "%d orders: %d shipped, %d refunded after a failure and %d after a cancel, %d cancelled before the charge; %d calls repeated a task"
                        .formatted(
                                orders.size(),
                                end.done(),
                                end.compensated(),
                                streams.refunds().size() - end.compensated(),
                                orders.size() - streams.payments().size(),
                                repeated));
        trial.operated(orders.size());
        stage.finish();
    }
}
