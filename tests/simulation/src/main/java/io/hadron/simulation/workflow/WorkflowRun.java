package io.hadron.simulation.workflow;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.pipeline.PipelineTerm;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.history.Rule;
import io.hadron.history.Violation;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.cluster.RunPart;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.WorkflowPlan;
import io.hadron.simulation.sabotage.WorkflowSabotage;
import io.hadron.simulation.workflow.model.ModelInstance;
import io.hadron.simulation.workflow.model.WorkflowModel;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Mixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A run with a workflow: its revisions, its clients, and its end. */
public final class WorkflowRun implements RunPart {
    private final RunScene scene;
    private final Surroundings around;
    private final Graphs graphs;
    private final Evidence evidence;
    private final WorkflowModel model;
    private final ObjectId id;
    private final PipelineAt at;
    private final long consumers;
    private final LogChecker checker;
    private final Customers customers;
    private final WorkflowOperator operator;
    private final Map<String, StageWorker> workers = new TreeMap<>();

    private int mostReplies;

    public WorkflowRun(RunScene scene, Surroundings around, Mixture mixture) {
        Dice dice = scene.dice;
        this.scene = scene;
        this.around = around;
        this.graphs = new Graphs(dice.split());
        this.evidence = new Evidence(scene, mixture.control().skewMs());
        this.model = new WorkflowModel(evidence);
        revise();
        this.id = pipeline().id();
        this.at =
                PipelineAt.newBuilder()
                        .setGroup(scene.partition(WorkflowPlan.INPUT))
                        .setPipeline(id.value())
                        .build();
        this.consumers = scene.controlGroup(ControlGroupKind.SCC, WorkflowPlan.INPUT);
        this.checker = new LogChecker(scene, model, id);
        this.customers = new Customers(scene, around.forClient());
        this.operator = new WorkflowOperator(around.forClient(), dice.split(), model, at);
        scene.cluster.audit().watch(consumers, checker::committed);
        scene.repeat(
                dice.pick(List.of(800, 1_500)),
                scene::isFaulty,
                () -> customers.order(mostReplies));
        scene.repeat(dice.pick(List.of(250, 600, 2_000)), scene::isFaulty, operator::interfere);
        scene.repeat(150, () -> true, this::callWorkers);
        if (dice.chance(0.5)) {
            scene.repeat(3_000, scene::isFaulty, this::revise);
        }
        if (mixture.size().nodes() > 1 && dice.chance(0.3)) {
            scene.scheduler.after(dice.between(500, 3_000), () -> scene.isolateLeader(consumers));
        }
        if (scene.bug.needsWorkflows()) {
            scene.repeat(40, () -> true, this::meddle);
        }
    }

    private PipelineInfo pipeline() {
        return Objects.requireNonNull(scene.controller().state().pipeline(WorkflowPlan.PIPELINE));
    }

    private void revise() {
        PipelineSpec spec = graphs.next();
        DesiredObject wish = WorkflowPlan.wish(WorkflowSabotage.spec(scene.bug, spec));
        MetadataOutcome outcome =
                scene.controller()
                        .apply(
                                MetadataCommand.ApplyChangeSet.of(
                                        ChangeSet.apply("", List.of(wish), ChangeSet.Options.NONE),
                                        0));
        if (outcome instanceof MetadataOutcome.Rejected) {
            throw new IllegalStateException("a workflow was refused: " + outcome);
        }
        evidence.revisions.putIfAbsent(pipeline().meta().revision(), spec);
        int waits = (int) spec.stages().stream().filter(StageSpec::awaitsEvent).count();
        mostReplies = Math.max(mostReplies, waits == 0 ? 0 : waits + 2);
    }

    /** Workers connect only to stages with tasks. Idle connections would slow the run. */
    private void callWorkers() {
        for (ModelInstance instance : model.open()) {
            for (String stage : instance.busyStages()) {
                workers.computeIfAbsent(
                                stage,
                                _ ->
                                        new StageWorker(
                                                scene, around.forClient(), evidence, at, stage))
                        .stayConnected();
            }
        }
    }

    private void meddle() {
        Broker leader = scene.cluster.leader(consumers);
        if (leader != null) {
            leader.inTurn(() -> {
                PipelineTerm term = term(leader);
                if (term != null) {
                    WorkflowSabotage.meddle(scene.bug, term, id, leader.life().clockMs());
                }
            });
        }
    }

    private @Nullable PipelineTerm term(@Nullable Broker process) {
        ConsumerController controller =
                process == null ? null : process.partitions().consumersOf(at.getGroup());
        return controller == null ? null : controller.pipelines();
    }

    private @Nullable PipelineView leaderView() {
        PipelineTerm term = term(scene.cluster.leader(consumers));
        return term == null ? null : term.view().pipeline(id);
    }

    @Override
    public void heal() {
        scene.heal();

        scene.repeat(200, () -> true, () -> operator.tidy(customers));
    }

    @Override
    public List<String> unfinished() {
        List<Violation> left = new ArrayList<>();
        for (ModelInstance instance : model.open()) {
            for (StageSpec wait : instance.waits().in(StageState.WAITING)) {
                instance.waits()
                        .owed(wait)
                        .forEach(mail ->
                                left.add(
                                        new Violation(
                                                Rule.G4_EVENTS_ARRIVE,
                                                "instance "
                                                        + instance.offset()
                                                        + " does not get "
                                                        + mail)));
            }
        }
        evidence.unplaced()
                .forEach(output ->
                        left.add(new Violation(Rule.G3_OUTPUTS_ONCE, "missing: " + output)));
        if (scene.hasIntents() || !isDone(checker.view()) || !isDone(leaderView())) {
            left.add(
                    new Violation(
                            Rule.G5_ALL_END,
                            "the input is not read, or instances are open: "
                                    + model.open().stream().map(ModelInstance::offset).toList()));
        }
        return left.stream().map(Violation::toString).toList();
    }

    private boolean isDone(@Nullable PipelineView view) {
        return view != null
                && view.graph().revision() == evidence.revisions.lastKey()
                && view.counts().open() == 0
                && view.head() == evidence.inputEnd()
                && view.undecided().isEmpty()
                && view.unplaced() == 0;
    }

    @Override
    public void finish() {

        evidence.finish(model.triggers());
        checker.finish(Objects.requireNonNull(leaderView()));
    }
}
