package io.hadron.core.pipeline.view;

import io.hadron.core.model.ObjectId;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Ref;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.state.InstanceRows;
import io.hadron.core.pipeline.state.OutputLane;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.core.pipeline.state.StageQueue;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.state.WorkflowTaskInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The pipelines of a partition, for reading. A leader's view includes entries that are not
 * committed.
 */
public final class PipelinesView {
    private final PipelineState state;
    private final WorkerTable workerTable;

    /** A task that is live, with its stage as its revision declares it. */
    public record Held(
            Ref ref,
            RevisionGraph graph,
            StageSpec spec,
            PayloadRef event,
            long keyHash,
            boolean workflow) {
        public Held(Ref ref, StageRun run) {
            this(
                    ref,
                    run.instance.graph(),
                    run.spec(),
                    run.instance.root(),
                    run.instance.keyHash,
                    run.instance.flow() != null);
        }
    }

    public PipelinesView(PipelineState state, WorkerTable workerTable) {
        this.state = state;
        this.workerTable = workerTable;
    }

    /**
     * Tells whether the partition has ever had a pipeline. If not, the machine has nothing to
     * store.
     */
    public boolean isUsed() {
        return state.isUsed();
    }

    /** Tells whether the rules of feature level 13 apply. */
    public boolean isSafeguarded() {
        return state.rules().isAtLeast(PipelineRules.OUTCOMES);
    }

    /** Returns the ids of all pipelines, ascending. */
    public Set<ObjectId> ids() {
        return state.pipelines().keySet();
    }

    /** Returns a pipeline, or null if it does not exist. */
    public @Nullable PipelineView pipeline(ObjectId id) {
        PartitionPipeline pipeline = state.pipelines().get(id);
        return pipeline == null ? null : new PipelineView(pipeline, state.outputs, workerTable);
    }

    /** Tells whether the rules of feature level 19 apply. */
    public boolean sparesHealthyWork() {
        return state.rules().sparesHealthyWork();
    }

    /** Tells whether the rules of feature level 20 apply. */
    public boolean hasSafeDefaults() {
        return state.rules().hasSafeDefaults();
    }

    /** Tells whether a revision after that of a task declares an output for its stage. */
    public boolean isDeclaredLater(Held held, String output) {
        PartitionPipeline pipeline = state.require(held.ref().pipeline());
        long own = pipeline.instances.require(held.ref().offset()).graph().revision();
        return pipeline.graphs().values().stream()
                .filter(graph -> graph.revision() > own || graph.equals(pipeline.graph()))
                .flatMap(graph -> graph.spec().stages().stream())
                .anyMatch(stage ->
                        stage.name().equals(held.spec().name()) && stage.outputIndex(output) >= 0);
    }

    /** Returns a stage if all places are taken, and all tasks back off beyond a time; or null. */
    public @Nullable String stageThatBacksOff(ObjectId id, long beyondMs) {
        PartitionPipeline pipeline = state.require(id);
        String found = null;
        for (Map.Entry<String, StageQueue> stage : pipeline.stages().entrySet()) {
            StageQueue queue = stage.getValue();
            if (queue.active() > queue.later().size()
                    || (queue.active() > 0 && queue.later().first().dueMs() <= beyondMs)) {
                return null;
            }
            found = queue.active() > 0 ? stage.getKey() : found;
        }
        return pipeline.instances.running() >= pipeline.graph().spec().maxParallel() ? found : null;
    }

    /** Returns the limit that the outputs of a task of a workflow would exceed, or null. */
    public @Nullable String excess(Held held, List<PipelineEntry.Piece> pieces) {
        Ref ref = held.ref();
        return WorkflowTaskInputs.excess(
                Objects.requireNonNull(
                        state.require(ref.pipeline())
                                .readTask(ref.offset(), held.spec().name(), ref.item())),
                pieces);
    }

    /** Returns a parked task that takes a worker, or null. */
    public @Nullable Held parked(ObjectId id, long offset, String stage, int item) {
        PartitionPipeline pipeline = state.require(id);
        StageRun run = pipeline.readTask(offset, stage, item);
        return run == null || run.state() != StageRun.State.PARKED || run.spec().await() != null
                ? null
                : new Held(pipeline.ref(run), run);
    }

    /** Returns the number of tasks whose end the workers have not reported. */
    public int heldTasks() {
        return workerTable.heldTasks();
    }

    /** Returns the number of due tasks that wait for a connected worker to ask. */
    public int tasksForWorkers() {
        int count = 0;
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            for (Map.Entry<String, StageQueue> stage : pipeline.stages().entrySet()) {
                count +=
                        workerTable.names(pipeline.id, stage.getKey()).isEmpty()
                                        || stage.getValue().isHeldBack()
                                ? 0
                                : stage.getValue().due().size();
            }
        }
        return count;
    }

    public boolean hasOutputs() {
        return !state.outputs.busy().isEmpty()
                || state.pipelines().values().stream()
                        .anyMatch(pipeline -> pipeline.notices.size() > 0);
    }

    /** Returns the lanes that have batches to send. */
    public List<OutputLane> lanes() {
        return List.copyOf(state.outputs.busy().values());
    }

    /** Tells whether all outputs of a stage are in their streams. */
    public boolean isPlaced(Ref ref, List<TargetPartition> targets) {
        for (TargetPartition target : targets) {
            OutputLane lane = state.outputs.busy().get(target);
            if (lane != null
                    && lane.batches().stream()
                            .flatMap(batch -> batch.outputs().stream())
                            .anyMatch(output -> output.ref().equals(ref))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns instances whose payloads keep a large and mostly unused part of the log from being
     * trimmed; at most {@code most}.
     */
    public List<PayloadMove> toMove(long slackBytes, int most) {
        long below = state.payloads.moveBelow(slackBytes);
        List<PayloadMove> moves = new ArrayList<>();
        for (PartitionPipeline pipeline :
                below == 0 ? List.<PartitionPipeline>of() : state.pipelines().values()) {
            addRows(pipeline, below, most, moves);
            for (PipelineInstance instance : pipeline.instances.resident().values()) {
                // The event is the oldest payload of an instance.
                if (instance.root().logOffset() >= 0
                        && instance.root().logPosition() < below
                        && moves.size() < most) {
                    moves.add(new PayloadMove(pipeline.id, instance.offset, instance.blobs()));
                }
            }
        }
        return moves;
    }

    private static void addRows(
            PartitionPipeline pipeline, long below, int most, List<PayloadMove> moves) {
        InstanceRows rows = pipeline.instances.rows;
        var offsets = rows.payloads.below(below).iterator();
        for (int left = PipelineLimits.FETCHED;
                left > 0 && moves.size() < most && offsets.hasNext(); ) {
            PipelineInstance instance = rows.require(offsets.nextLong());
            moves.add(new PayloadMove(pipeline.id, instance.offset, instance.blobs()));
            left -= 1 + moves.getLast().blobs().size() / PipelineLimits.RECORDS_PER_FETCH;
        }
    }

    /** Tells whether work that changes many instances must wait until a checkpoint is written. */
    public boolean isCrowded() {
        return state.spillPolicy.isCrowded();
    }

    /**
     * Estimates the heap that resting instances and changed rows have taken since the last
     * checkpoint.
     */
    public long grownBytes() {
        return state.spillPolicy.grownBytes();
    }

    /** Tells whether the time limits of a pipeline must wait until its outputs are placed. */
    public boolean awaitsOutputs(ObjectId id) {
        return state.spillPolicy.awaitsOutputs(state.require(id));
    }

    /** Tells whether a step, a replay or a snapshot may read the disk. */
    public boolean mayReadRows() {
        return state.spillPolicy.mayRead();
    }

    /** Returns the size of the events and outputs that the ended instances keep in the log. */
    public long historyPayloadBytes() {
        long bytes = 0;
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            bytes += pipeline.instances.historyPayloadBytes();
        }
        return bytes;
    }

    /** As {@link #historyPayloadBytes}, for open instances, and for outputs on their way. */
    public long openPayloadBytes() {
        return Math.max(0, state.payloads.bytes() - historyPayloadBytes());
    }

    /** Estimates one pipeline's part of {@link #openPayloadBytes}, by its open instances. */
    public long openPayloadBytes(ObjectId id) {
        long all = 0;
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            all += pipeline.instances.open();
        }
        return openPayloadBytes() / Math.max(1, all) * state.require(id).instances.open();
    }

    /** Returns the sum of {@link PipelineView#rows}. */
    public long rows() {
        long count = 0;
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            count += pipeline.instances.rows.size();
        }
        return count;
    }

    /** Returns the sum of {@link PipelineView#rowBytes}. */
    public long rowBytes() {
        long bytes = 0;
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            bytes += pipeline.instances.rows.diskBytes();
        }
        return bytes;
    }
}
