package io.hadron.simulation.ledger;

import io.hadron.core.model.StageSpec;
import io.hadron.history.ledger.Ledger;
import io.hadron.history.ledger.Work;
import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskOutput;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.workflow.PushedTask;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The code of the stages. It calls the ledger's services with the task's idempotency key. */
final class Handlers {

    /** A report without its token, and the values of its outputs. */
    record Result(TaskReport report, List<String> values) {
        /** Tells whether the handler has returned, and so has had its effect. */
        boolean hasReturned() {
            return report.getKind() == TaskReportKind.TASK_COMPLETE || report.getUnusable();
        }

        static Result of(TaskReportKind kind) {
            return new Result(
                    TaskReport.newBuilder().setKind(kind).setReason("planned").build(), List.of());
        }
    }

    private final Shop shop;
    private final Shoppers shoppers;
    private final Dice dice;
    private final double losses;
    private final Map<Work, Integer> shipments = new HashMap<>();

    Handlers(Shop shop, Shoppers shoppers) {
        this.shop = shop;
        this.shoppers = shoppers;
        this.dice = shop.scene.dice.split();
        this.losses = dice.pick(List.of(0.0, 0.15, 0.5));
    }

    static String item(int index) {
        return "item" + index;
    }

    /**
     * @param item empty unless the stage has {@code each}
     */
    static Work work(String order, String stage, String item) {
        return switch (stage) {
            case ShopGraph.CHARGE -> Work.charge(order);
            case ShopGraph.SHIP -> Work.ship(order);
            case ShopGraph.REFUND, ShopGraph.VOID -> new Work(order, Work.Kind.REFUND, stage);
            default -> Work.other(order, (stage + " " + item).strip());
        };
    }

    Result run(ShopPartition partition, String stage, PushedTask task, Work work) {
        TaskHead head = task.head();
        task.inputs()
                .inputs()
                .forEach((name, values) ->
                        read(work.order(), StageSpec.Dependency.parse(name), values));
        if (work.kind() == Work.Kind.REFUND && !owesMoney(partition, stage, task)) {
            return done(stage, "");
        }
        Result limited = shop.days.limited(work);
        if (limited != null) {
            return limited;
        }
        int item = task.inputs().item().isEmpty() ? -1 : head.getIndex();
        String key = partition.key(head.getKey(), head, stage, item);
        return switch (shop.ledger.call(work, key, luck(work))) {
            case DONE -> shop.days.encoded(partition, work, done(stage, task.inputs().item()));
            case DECLINED -> Result.of(TaskReportKind.TASK_REJECT);
            case UNKNOWN -> Result.of(TaskReportKind.TASK_RETRY);
        };
    }

    private void read(String order, StageSpec.Dependency input, List<String> values) {
        if (input.output().equals("event")) {
            SimEvent event = Objects.requireNonNull(SimEvent.of(values.getFirst()));
            shop.ledger.received(order, input.stage(), event.id(), event.key());
            shoppers.arrived(event);
        } else if (input.output().equals("timeout")) {
            shop.ledger.missed(order, shop.awaitedType(input.stage()));
            shop.scene.reached(ShopSituation.TIME_LIMIT_AS_BRANCH);
        }
    }

    /** Trusts the task: only a careful author looks up a cause, if it is called uncertain. */
    private boolean owesMoney(ShopPartition partition, String stage, PushedTask task) {
        TaskHead head = task.head();
        String doubted = stage.equals(ShopGraph.VOID) ? ShopGraph.CHARGE : ShopGraph.SHIP;
        boolean happened = task.inputs().inputs().containsKey(ShopGraph.LABEL);
        if (!shop.plan.defaults() && head.getCause().getUncertainStage().equals(doubted)) {
            shop.scene.reached(ShopSituation.UNCERTAIN_CAUSE);
            happened =
                    shop.ledger.lookUp(
                            partition.key(head.getCause().getUncertainKey(), head, doubted, -1));
        }
        return stage.equals(ShopGraph.VOID) ? happened : !happened;
    }

    private Ledger.Luck luck(Work work) {
        if (shop.plan.muteCarrier()
                && work.kind() == Work.Kind.SHIP
                && shipments.merge(work, 1, Integer::sum)
                        <= shop.stage(ShopGraph.SHIP).maxAttempts()) {
            return Ledger.Luck.ANSWER_LOST;
        }
        // Other stages fail less often, or few orders would get to their charge.
        if (!shop.scene.isFaulty()
                || !dice.chance(work.kind() == Work.Kind.OTHER ? losses / 3 : losses)) {
            return Ledger.Luck.ANSWERED;
        }
        return dice.chance(0.7) ? Ledger.Luck.ANSWER_LOST : Ledger.Luck.CALL_LOST;
    }

    /** Draws the outputs of a stage. The task of an item passes its item on. */
    Result done(String stage, String item) {
        TaskReport.Builder report = TaskReport.newBuilder().setKind(TaskReportKind.TASK_COMPLETE);
        List<String> values = new ArrayList<>();
        for (StageSpec.Output output : shop.stage(stage).outputs()) {
            if (output.many()) {
                report.addLists(output.name());
            }
            int count =
                    output.many() ? dice.between(0, 3) : output.optional() ? dice.between(0, 1) : 1;
            for (int i = 0; i < count; i++) {
                report.addOutputs(TaskOutput.newBuilder().setName(output.name()));
                values.add(item.isEmpty() ? item(i) : item);
            }
        }
        return new Result(report.build(), values);
    }
}
