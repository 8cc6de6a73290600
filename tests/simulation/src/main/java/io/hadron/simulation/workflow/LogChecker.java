package io.hadron.simulation.workflow;

import io.hadron.control.stream.BatchRecords;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.InstanceView;
import io.hadron.core.pipeline.Phase;
import io.hadron.core.pipeline.PipelineEntry;
import io.hadron.core.pipeline.PipelineEntry.Order;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.pipeline.PipelineRecords;
import io.hadron.core.pipeline.PipelineView;
import io.hadron.history.Rule;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.Audit;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.sabotage.WorkflowSabotage;
import io.hadron.simulation.workflow.model.BrokenRule;
import io.hadron.simulation.workflow.model.ModelInstance;
import io.hadron.simulation.workflow.model.WorkflowModel;
import io.hadron.simulation.world.Dice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives each committed record to the model and to two real machines. The first machine replays the
 * whole log, and must agree with the model. The second one is replaced by its own snapshot now and
 * then, and must agree with the first.
 */
final class LogChecker {
    private final RunScene scene;
    private final Dice dice;
    private final WorkflowModel model;
    private final ObjectId id;
    private final SimRecords records = new SimRecords();
    private final Set<String> storedOutputs = new HashSet<>();
    private final PipelineMachine replayed = PipelineMachine.create();
    private PipelineMachine restored = PipelineMachine.create();

    LogChecker(RunScene scene, WorkflowModel model, ObjectId id) {
        this.scene = scene;
        this.dice = scene.dice.split();
        this.model = model;
        this.id = id;
    }

    /** Returns the committed state, or null before the first revision. */
    @Nullable PipelineView view() {
        return replayed.view().pipeline(id);
    }

    void committed(ByteBuffer batch) {
        BatchView view = BatchView.of(batch, batch.position());
        if (view.isControl()) {
            return;
        }
        BatchReader reader = BatchRecords.open(view);
        byte[] value = reader.next() ? reader.record().copyValue() : null;
        if (value != null && PipelineRecords.isOne(ByteBuffer.wrap(value))) {
            check(() -> follow(ByteBuffer.wrap(value), view.baseOffset()));
        }
    }

    /** An exception must not reach the process that has committed the record. */
    private void check(Runnable step) {
        Audit audit = scene.cluster.audit();
        try {
            if (audit.problems().isEmpty()) {
                step.run();
            }
        } catch (BrokenRule e) {
            audit.problem(Objects.requireNonNull(e.getMessage()));
        } catch (RuntimeException e) {
            audit.problem(
                    "the log cannot be followed: "
                            + e
                            + " at "
                            + Arrays.stream(e.getStackTrace()).limit(4).toList());
        }
    }

    private void follow(ByteBuffer record, long offset) {
        Iterator<String> outputs = newOutputs(PipelineRecords.payloads(record)).iterator();
        for (PipelineEntry entry : PipelineRecords.entries(record)) {
            scene.trace("model", entry::toString);
            model.apply(
                    entry instanceof PipelineEntry.Ordered ordered ? asGiven(ordered) : entry,
                    outputs);
        }
        replayed.replay(record, offset);
        if (WorkflowSabotage.isReplayed(scene.bug, record)) {
            restored.replay(record, offset);
        }
        PipelineView view = view();
        if (view != null) {
            compare(view, model.takeTouched());
            if (dice.chance(0.08)) {
                restore();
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
                                .filter(instance -> instance.phase() == Phase.RUNNING)
                                .count()) {
            throw new BrokenRule(
                    Rule.G1_STATES_FOLLOW_RULES,
                    counts + " for " + model.started() + " starts and " + open);
        }
    }

    private void restore() {
        ByteBuffer snapshot = snapshot(restored);
        restored = PipelineMachine.restore(snapshot.duplicate(), _ -> {});
        if (!snapshot.equals(snapshot(replayed))) {
            throw new BrokenRule(Rule.G6_SNAPSHOT_IS_REPLAY, "the snapshots differ");
        }
        if (!figures(restored).equals(figures(replayed))) {
            throw new BrokenRule(
                    Rule.G6_SNAPSHOT_IS_REPLAY,
                    figures(restored) + " instead of " + figures(replayed));
        }
    }

    /**
     * Returns parts of the state that a snapshot does not hold, so that its reader must derive
     * them.
     */
    private List<Object> figures(PipelineMachine machine) {
        PipelineView view = Objects.requireNonNull(machine.view().pipeline(id));
        return List.of(
                machine.neededFrom(),
                view.counts(),
                view.stages(),
                view.heldBytes(),
                view.historyBytes(),
                view.room());
    }

    private static ByteBuffer snapshot(PipelineMachine machine) {
        List<byte[]> parts = machine.snapshot();
        ByteBuffer joined = ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(joined::put);
        return joined.flip();
    }

    /** Compares the state of a leader that has nothing left to commit. */
    void finish(PipelineView leader) {
        check(() -> {
            restore();
            compare(leader, model.instances());
        });
    }
}
