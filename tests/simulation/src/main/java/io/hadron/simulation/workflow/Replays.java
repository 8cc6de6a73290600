package io.hadron.simulation.workflow;

import io.hadron.control.stream.BatchRecords;
import io.hadron.core.machine.Invariant;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.PipelineMachine;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.history.Rule;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.BatchView;
import io.hadron.simulation.broker.Audit;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.sabotage.WorkflowSabotage;
import io.hadron.simulation.workflow.model.BrokenRule;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Three real machines that follow a committed log. The first replays all of it. The second is
 * replaced by its own snapshot now and then, and the third keeps rows. Both must agree with the
 * first.
 */
public final class Replays {
    private final RunScene scene;
    private final ObjectId id;
    private final RowReplay withRows;
    private final PipelineMachine replayed = PipelineMachine.create();
    private PipelineMachine restored = PipelineMachine.create();

    public Replays(RunScene scene, ObjectId id) {
        this.scene = scene;
        this.id = id;
        this.withRows = new RowReplay(scene.bug);
    }

    /** Returns the committed state, or null before the first revision. */
    public @Nullable PipelineView view() {
        return replayed.view().pipeline(id);
    }

    /** Replays a batch of the log. If it is a record of pipelines, the follower then gets it. */
    public void committed(ByteBuffer batch, Consumer<ByteBuffer> follower) {
        BatchView view = BatchView.of(batch, batch.position());
        if (view.isControl()) {
            return;
        }
        BatchReader reader = BatchRecords.open(view);
        byte[] value = reader.next() ? reader.record().copyValue() : null;
        if (value != null && PipelineLogCodec.isOne(ByteBuffer.wrap(value))) {
            check(() -> {
                ByteBuffer record = ByteBuffer.wrap(value);
                replayed.replay(record, view.baseOffset());
                if (WorkflowSabotage.isReplayed(scene.bug, record)) {
                    restored.replay(record, view.baseOffset());
                }
                onRows(() -> withRows.replay(record, view.baseOffset()));
                follower.accept(record);
            });
        }
    }

    /** An exception must not reach the process that has committed the record. */
    public void check(Runnable step) {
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

    /** Restarts the second and the third machine, and compares them with the first. */
    public void restore() {
        ByteBuffer snapshot = snapshot(restored);
        restored = PipelineMachine.restore(snapshot.duplicate(), _ -> {});
        if (!snapshot.equals(snapshot(replayed))) {
            throw new BrokenRule(Rule.G6_SNAPSHOT_IS_REPLAY, "the snapshots differ");
        }
        onRows(() -> Invariant.check(withRows.restart().equals(snapshot), "the states differ"));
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

    private static void onRows(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            throw new BrokenRule(Rule.G6_SNAPSHOT_IS_REPLAY, "only with rows: " + e);
        }
    }
}
