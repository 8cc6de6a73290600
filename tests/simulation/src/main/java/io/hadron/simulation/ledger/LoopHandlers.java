package io.hadron.simulation.ledger;

import io.hadron.proto.wire.TaskHead;
import io.hadron.proto.wire.TaskOutput;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskShape;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.workflow.PushedTask;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The code of the stages of a {@link LoopGraph}. It keeps no state of an instance. */
final class LoopHandlers {
    private final RunScene scene;
    private final LoopLedger ledger;
    private final Dice dice;
    private final double failures;

    LoopHandlers(RunScene scene, LoopLedger ledger) {
        this.scene = scene;
        this.ledger = ledger;
        this.dice = scene.dice.split();
        this.failures = dice.pick(List.of(0.0, 0.0, 0.1, 0.3));
    }

    /** Returns the rounds that an order or a ticket wants. */
    static int rounds(String name) {
        return 1 + Math.floorMod(name.hashCode(), name.contains(":") ? 2 : 4);
    }

    Handlers.Result run(ShopPartition partition, String stage, PushedTask task) {
        TaskHead head = task.head();
        String name = Objects.requireNonNull(SimEvent.of(task.inputs().event())).key();
        Map<String, List<String>> inputs = task.inputs().inputs();
        String last = partition.pipeline.equals(LoopGraph.CHILD) ? LoopGraph.WORK : LoopGraph.BILL;
        int round =
                Integer.parseInt(
                        inputs.getOrDefault(last + "." + LoopGraph.AGAIN, List.of("1")).getFirst());
        String key = partition.key(head.getKey(), head, stage, -1);
        ledger.called(
                LoopLedger.place(partition, head.getOffset()),
                name,
                stage,
                round,
                Math.max(1, head.getLoopRound()),
                scene.bug == PlantedBug.LEDGER_LOOP_KEY_WITHOUT_ROUND
                        ? key.replaceFirst("~\\d+", "")
                        : key);
        if (stage.equals(LoopGraph.UNDO)) {
            ledger.compensated(name);
        } else if (stage.equals("read")) {
            ledger.received(
                    name,
                    round,
                    Objects.requireNonNull(SimEvent.of(input(inputs, ".event").getFirst())));
        } else if (stage.startsWith("collect")) {
            ledger.collected(
                    input(inputs, ".tickets").stream()
                            .map(ticket -> Objects.requireNonNull(SimEvent.of(ticket)).key())
                            .toList(),
                    input(inputs, "." + LoopGraph.RESULT));
        }
        if (scene.isFaulty() && dice.chance(failures)) {
            return Handlers.Result.of(
                    dice.chance(0.5) ? TaskReportKind.TASK_RETRY : TaskReportKind.TASK_REJECT);
        }
        return done(task.shape(), name, stage, round);
    }

    private static List<String> input(Map<String, List<String>> inputs, String suffix) {
        return inputs.entrySet().stream()
                .filter(input -> input.getKey().endsWith(suffix))
                .flatMap(input -> input.getValue().stream())
                .toList();
    }

    private Handlers.Result done(TaskShape shape, String name, String stage, int round) {
        TaskReport.Builder report = TaskReport.newBuilder().setKind(TaskReportKind.TASK_COMPLETE);
        List<String> values = new ArrayList<>();
        for (int i = 0; i < shape.getOutputsCount(); i++) {
            String output = shape.getOutputs(i);
            boolean many = i < shape.getTargetsCount() && shape.getTargets(i).getMany();
            if (many) {
                report.addLists(output);
            }
            List<String> records =
                    switch (output) {
                        case LoopGraph.AGAIN ->
                                round < rounds(name)
                                        ? List.of(Integer.toString(round + 1))
                                        : List.of();
                        case LoopGraph.RESULT -> List.of(name);
                        default ->
                                IntStream.range(0, many ? dice.between(0, 3) : 1)
                                        .mapToObj(item ->
                                                new SimEvent(
                                                                "ticket",
                                                                LoopGraph.TICKET,
                                                                name + ":" + round + ":" + stage
                                                                        + ":" + item,
                                                                0)
                                                        .value())
                                        .toList();
                    };
            records.forEach(_ -> report.addOutputs(TaskOutput.newBuilder().setName(output)));
            values.addAll(records);
        }
        return new Handlers.Result(report.build(), values);
    }
}
