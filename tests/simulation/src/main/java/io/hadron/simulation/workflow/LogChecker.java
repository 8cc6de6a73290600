package io.hadron.simulation.workflow;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.history.Rule;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.workflow.model.BrokenRule;
import io.hadron.simulation.workflow.model.ModelInstance;
import io.hadron.simulation.workflow.model.WorkflowModel;
import io.hadron.simulation.world.Dice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives each committed record to the model and to {@link Replays}, which must agree. */
final class LogChecker {
    private final RunScene scene;
    private final Dice dice;
    private final WorkflowModel model;
    private final Replays replays;
    private final SimRecords records = new SimRecords();
    private final Set<String> storedOutputs = new HashSet<>();

    LogChecker(RunScene scene, WorkflowModel model, ObjectId id) {
        this.scene = scene;
        this.dice = scene.dice.split();
        this.model = model;
        this.replays = new Replays(scene, id);
    }

    /** Returns the committed state, or null before the first revision. */
    @Nullable PipelineView view() {
        return replays.view();
    }

    void committed(ByteBuffer batch) {
        replays.committed(batch, this::follow);
    }

    private void follow(ByteBuffer record) {
        Iterator<String> outputs = newOutputs(PipelineLogCodec.payloads(record)).iterator();
        for (PipelineEntry entry : PipelineLogCodec.entries(record)) {
            scene.trace("model", entry::toString);
            model.apply(
                    entry instanceof PipelineEntry.Ordered ordered ? asGiven(ordered) : entry,
                    outputs);
        }
        PipelineView view = view();
        if (view != null) {
            compare(view, model.takeTouched());
            if (dice.chance(0.08)) {
                replays.restore();
            }
        }
    }

    /** The operator signs each order with its name. */
    private static PipelineEntry asGiven(PipelineEntry.Ordered entry) {
        Order order = Order.valueOf(entry.who().substring("ORDER_".length()));
        return new PipelineEntry.Ordered(
                order, entry.pipeline(), entry.offset(), entry.stage(), entry.atMs(), entry.who());
    }

    /** Leaves out events, and the outputs that are logged again. */
    private List<String> newOutputs(ByteBuffer payloads) {
        List<String> values = new ArrayList<>();
        while (payloads.hasRemaining()) {
            String value = records.decode(payloads).getFirst().value();
            if (value.startsWith(Evidence.OUTPUT) && storedOutputs.add(value)) {
                values.add(value);
            }
            payloads.position(
                    payloads.position() + BatchView.of(payloads, payloads.position()).sizeBytes());
        }
        return values;
    }

    private void compare(PipelineView view, List<ModelInstance> instances) {
        for (ModelInstance expected : instances) {
            scene.trace("model", () -> "  " + expected);
            InstanceView found = view.instance(expected.offset());
            List<Object> state =
                    found == null
                            ? List.of()
                            : List.of(
                                    found.run(),
                                    found.graph().revision(),
                                    found.phase(),
                                    found.stages().stream()
                                            .map(InstanceView.Stage::state)
                                            .toList());
            if (!state.equals(
                    List.of(
                            expected.run(),
                            expected.revision(),
                            expected.phase(),
                            expected.states()))) {
                throw new BrokenRule(
                        Rule.G1_STATES_FOLLOW_RULES,
                        "the machine has " + state + " for " + expected);
            }
        }
        List<ModelInstance> open = model.open();
        PipelineView.Counts counts = view.counts();
        if (counts.started() != model.started()
                || counts.open() != open.size()
                || counts.running()
                        != open.stream()
                                .filter(instance -> instance.phase() == InstancePhase.RUNNING)
                                .count()) {
            throw new BrokenRule(
                    Rule.G1_STATES_FOLLOW_RULES,
                    counts + " for " + model.started() + " starts and " + open);
        }
    }

    /** Compares the state of a leader that has nothing left to commit. */
    void finish(PipelineView leader) {
        replays.check(() -> {
            replays.restore();
            compare(leader, model.instances());
        });
    }
}
