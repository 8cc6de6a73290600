package io.hadron.simulation.ledger;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Labels;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.history.Rule;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.broker.SimEvent;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.RunPart;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run of subscriptions that loop and call, with their customers and their operator. */
public final class LoopRun implements RunPart {
    /** After this time without faults, an instance that is still open will not end. */
    private static final int PATIENCE_MS = 50_000;

    private final RunScene scene;
    private final Surroundings around;
    private final Dice dice;
    private final LoopGraph graph;
    private final LoopLedger ledger;
    private final LoopHandlers handlers;
    private final List<ShopPartition> parents;
    private final List<ShopPartition> children;
    private final Map<String, LoopWorker> workers = new TreeMap<>();

    private int orders;
    private int events;
    private long healedMs;

    public LoopRun(RunScene scene, Surroundings around) {
        this.scene = scene;
        this.around = around.forClient();
        this.dice = scene.dice;
        long seed = dice.between(0, 1 << 30);
        this.graph = new LoopGraph(seed, scene.bug, 1);
        this.ledger = new LoopLedger(scene);
        this.handlers = new LoopHandlers(scene, ledger);
        StreamSpec stream = scene.stream(WorkflowPlan.INPUT).spec();
        for (QualifiedName input :
                Stream.of(WorkflowPlan.INPUT, graph.childInput).distinct().toList()) {
            apply(input, stream.withPartitions(dice.pick(List.of(1, 1, 2, 3))));
        }
        apply(LoopGraph.CHILD, graph.child);
        apply(WorkflowPlan.PIPELINE, graph.parent);
        this.parents = watch(WorkflowPlan.INPUT, WorkflowPlan.PIPELINE);
        this.children = watch(graph.childInput, LoopGraph.CHILD);

        scene.repeat(dice.pick(List.of(1_500, 2_500)), scene::isFaulty, this::subscribe);
        scene.repeat(dice.pick(List.of(1_500, 4_000, 60_000)), scene::isFaulty, this::cancelAny);
        scene.repeat(dice.pick(List.of(300, 1_000)), scene::isFaulty, this::tidy);
        scene.repeat(300, () -> true, () -> all().forEach(this::callWorkers));
        scene.scheduler.after(
                dice.between(500, 8_000),
                () -> apply(WorkflowPlan.PIPELINE, new LoopGraph(seed, scene.bug, 2).parent));
        if (scene.cluster.nodes().size() > 1 && dice.chance(0.3)) {
            scene.scheduler.after(
                    dice.between(500, 3_000), () -> dice.pick(all().toList()).isolateLeader());
        }
    }

    private void apply(QualifiedName name, Spec spec) {
        var wish = new DesiredObject(name, Labels.NONE, spec, Origin.NONE);
        MetadataOutcome outcome =
                scene.controller()
                        .apply(
                                MetadataCommand.ApplyChangeSet.of(
                                        ChangeSet.apply("", List.of(wish), ChangeSet.Options.NONE),
                                        0));
        if (outcome instanceof MetadataOutcome.Rejected) {
            throw new IllegalStateException(name + " cannot be set up: " + outcome);
        }
    }

    private List<ShopPartition> watch(QualifiedName input, QualifiedName pipeline) {
        List<ShopPartition> partitions = new ArrayList<>();
        for (int index = 0; index < scene.stream(input).spec().partitions(); index++) {
            var partition = new ShopPartition(scene, input, pipeline, index, this::callWorkers);
            partition.onCommit = () -> ledger.committed(partition);
            partitions.add(partition);
        }
        return partitions;
    }

    private Stream<ShopPartition> all() {
        return Stream.concat(parents.stream(), children.stream());
    }

    private static List<InstanceView> open(ShopPartition partition) {
        return partition.instances().stream()
                .filter(instance -> !instance.phase().isEnded())
                .toList();
    }

    /** Workers connect only to stages with tasks. Idle connections would slow the run. */
    private void callWorkers(ShopPartition partition) {
        for (InstanceView instance : open(partition)) {
            if (instance.notes().stream()
                    .anyMatch(note -> note.kind() == TimelineNote.Kind.REVISED)) {
                scene.reached(LoopSituation.MOVED_TO_LATEST);
            }
            for (StageSpec stage : instance.graph().spec().stages()) {
                if (stage.hasWorker() && instance.isAt(stage.name(), false)) {
                    workers.computeIfAbsent(
                                    partition.pipeline + "/" + partition.index + stage.name(),
                                    _ ->
                                            new LoopWorker(
                                                    scene,
                                                    around,
                                                    handlers,
                                                    partition,
                                                    stage.name()))
                            .attend();
                }
            }
        }
    }

    private void subscribe() {
        publish(dice.pick(parents), ShopGraph.TRIGGER, "order" + orders++, 1);
    }

    /** The copies of an event have one id. */
    private void publish(ShopPartition partition, String type, String key, int copies) {
        var event = new SimEvent(SimEvent.NAMED + events++, type, key, 0);
        for (int i = 0; i < copies; i++) {
            scene.scheduler.after(
                    (long) i * dice.between(1, 300),
                    () -> {
                        PipelineLink link = connect(partition);
                        if (link != null) {
                            link.publish(List.of(event.value()));
                        }
                    });
        }
    }

    private @Nullable PipelineLink connect(ShopPartition partition) {
        return around.connectToPipeline(partition.at.getGroup(), (_, _) -> {});
    }

    private void cancelAny() {
        ShopPartition partition = dice.pick(dice.chance(0.8) ? parents : children);
        List<InstanceView> open = open(partition);
        if (open.isEmpty()) {
            return;
        }
        InstanceView instance = dice.pick(open);
        if (parents.contains(partition) && dice.chance(0.4)) {
            publish(dice.pick(parents), ShopGraph.WITHDRAWAL, partition.order(instance), 1);
        } else {
            cancel(partition, instance);
        }
    }

    private void cancel(ShopPartition partition, InstanceView instance) {
        String place = LoopLedger.place(partition, instance.offset());
        boolean abandons = !dice.chance(0.6);
        PipelineOrder order =
                scene.bug == PlantedBug.LEDGER_LOOP_CANCEL_MISSED
                        ? PipelineOrder.ORDER_RESUME
                        : PipelineOrder.ORDER_CANCEL;
        order(
                partition,
                instance,
                PipelineOrderRequest.newBuilder().setOrder(order).setAbandon(abandons),
                () -> ledger.cancelled(place));
    }

    private void order(
            ShopPartition partition,
            InstanceView instance,
            PipelineOrder order,
            Runnable confirmed) {
        order(partition, instance, PipelineOrderRequest.newBuilder().setOrder(order), confirmed);
    }

    private void order(
            ShopPartition partition,
            InstanceView instance,
            PipelineOrderRequest.Builder request,
            Runnable confirmed) {
        PipelineLink link = connect(partition);
        if (link != null) {
            link.order(
                    request.setAt(partition.at)
                            .setOffset(instance.offset())
                            .setRun(instance.run())
                            .build(),
                    _ -> confirmed.run());
        }
    }

    private void tidy() {
        all().forEach(partition ->
                partition.instances().forEach(instance -> tidy(partition, instance)));
    }

    /**
     * Helps an instance on. A child that nobody wants gets no event, which would hide that it
     * lives.
     */
    private void tidy(ShopPartition partition, InstanceView instance) {
        String name = partition.order(instance);
        boolean parent = parents.contains(partition);
        if (instance.phase() == InstancePhase.CANCELLED
                && !parent
                && instance.run() == 1
                && scene.bug == PlantedBug.LEDGER_LOOP_CHILD_REVIVED
                && !ledger.isWanted(name)
                && graph.child.stageIndex("hold") >= 0) {
            order(partition, instance, PipelineOrder.ORDER_RERUN, () -> {});
        }
        if (instance.phase().isEnded()) {
            return;
        }
        if (instance.graph().spec().stages().stream()
                .anyMatch(stage -> instance.isAt(stage.name(), true))) {
            unpark(partition, instance, name);
        } else if (parent
                ? instance.isAt("wait", false) || (scene.isFaulty() && dice.chance(0.2))
                : instance.isAt("hold", false) && ledger.isWanted(name)) {
            publish(
                    dice.chance(0.8) ? partition : dice.pick(parent ? parents : children),
                    parent ? LoopGraph.REPLY : LoopGraph.RELEASE,
                    name,
                    scene.isFaulty() ? dice.between(1, 2) : 1);
        }
    }

    private void unpark(ShopPartition partition, InstanceView instance, String name) {
        if (instance.notes().stream().anyMatch(note -> note.text().contains("its max"))) {
            scene.reached(LoopSituation.PARKED_AT_MAX);
            if (instance.isAt(LoopGraph.BILL, true) && dice.chance(0.3)) {
                ledger.mayEndIn(
                        name, instance.round(instance.graph().spec().stageIndex(LoopGraph.BILL)));
                var request =
                        PipelineOrderRequest.newBuilder()
                                .setOrder(PipelineOrder.ORDER_RESOLVE)
                                .setStage(LoopGraph.BILL)
                                .setResult(
                                        Handlers.Result.of(TaskReportKind.TASK_COMPLETE).report());
                order(
                        partition,
                        instance,
                        request,
                        () -> scene.reached(LoopSituation.ENDED_AT_MAX));
                return;
            }
        }
        StageRun doubted =
                IntStream.range(0, instance.graph().size())
                        .mapToObj(instance::calls)
                        .flatMap(List::stream)
                        .filter(call -> call.state() == StageRun.State.PARKED && call.isUncertain())
                        .findFirst()
                        .orElse(null);
        if (doubted != null && (instance.isCancelling() || dice.chance(0.5))) {
            var request =
                    PipelineOrderRequest.newBuilder()
                            .setStage(doubted.spec().name())
                            .setResult(Handlers.Result.of(TaskReportKind.TASK_REJECT).report());
            order(
                    partition,
                    instance,
                    (doubted.item() < 0 ? request : request.setIndex(doubted.item()))
                            .setOrder(PipelineOrder.ORDER_RESOLVE),
                    () -> scene.reached(LoopSituation.UNCERTAIN_CALL_RESOLVED));
        } else if (scene.isFaulty() && dice.chance(0.2)) {
            cancel(partition, instance);
        } else {
            ledger.retried(name);
            order(partition, instance, PipelineOrder.ORDER_RETRY, () -> {});
        }
    }

    @Override
    public void heal() {
        scene.heal();
        healedMs = scene.scheduler.now();
        scene.repeat(200, () -> true, this::tidy);
    }

    private boolean isAtRest() {
        return all().allMatch(partition -> partition.hasCaughtUp() && open(partition).isEmpty());
    }

    @Override
    public List<String> unfinished() {
        // The ledger also judges a run that is stuck, as it can name the instance.
        return isAtRest() || scene.scheduler.now() > healedMs + PATIENCE_MS
                ? List.of()
                : List.of("the subscriptions do not come to rest");
    }

    @Override
    public void finish() {
        ledger.finish(
                scene.log(scene.partition(WorkflowPlan.RESULTS)).visible().values().stream()
                        .map(SimRecords.Fetched::value)
                        .toList(),
                LoopHandlers::rounds);
        if (isAtRest()) {
            all().forEach(ShopPartition::finish);
        } else if (scene.cluster.audit().problems().isEmpty()) {
            scene.broken(Rule.G5_ALL_END, "an input is not read, or an output is not placed");
        }
    }
}
