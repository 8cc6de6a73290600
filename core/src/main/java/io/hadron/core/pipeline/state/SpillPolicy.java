package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.state.input.TriggerIds;
import io.hadron.core.rows.RowBudget;
import java.util.function.ToLongFunction;

/**
 * Decides when the resting instances of a partition become rows, and when work must wait for that.
 * Not stored.
 */
public final class SpillPolicy {
    private final PipelineState state;

    /** The loose bytes that the last snapshot has kept, as after an upgrade. */
    private long leftBytes;

    /** The part of them that a further checkpoint would keep too, since their keys are full. */
    private long pinnedBytes;

    SpillPolicy(PipelineState state) {
        this.state = state;
    }

    private long looseBytes() {
        long bytes = 0;
        for (PartitionPipeline pipeline : state.pipelines.values()) {
            bytes += pipeline.spiller.looseBytes();
        }
        return bytes;
    }

    private long sumOfIds(ToLongFunction<TriggerIds> figure) {
        long sum = 0;
        for (PartitionPipeline pipeline : state.pipelines.values()) {
            sum += figure.applyAsLong(pipeline.triggerIds);
        }
        return sum;
    }

    /** Counts the growth from here on. */
    void mark() {
        leftBytes = looseBytes();
    }

    public long grownBytes() {
        return state.rules.spillsInstances()
                ? Math.max(0, looseBytes() - leftBytes)
                        + state.rows.changedBytes()
                        + sumOfIds(TriggerIds::grownBytes)
                : 0;
    }

    public boolean isDue() {
        return state.rules.spillsInstances()
                && (state.rows.hasDropped()
                        || Math.max(0, looseBytes() - pinnedBytes)
                                        + state.rows.changedBytes()
                                        + sumOfIds(TriggerIds::dueBytes)
                                > state.rows.budget().dueBytes());
    }

    /** Implies {@link #isDue}. */
    public boolean isCrowded() {
        return state.rules.spillsInstances()
                && grownBytes() > state.rows.budget().dueBytes() / 2 * 3;
    }

    /**
     * Tells whether the pipeline's instances must not become further dead letters and notices,
     * which wait in the heap and in the log.
     */
    public boolean awaitsOutputs(PartitionPipeline pipeline) {
        return state.outputs.holdsBack(pipeline)
                || (pipeline.instances.rows.size() > 0
                        && state.outputs.heapBytes(pipeline.id) + pipeline.notices.heapBytes()
                                > state.rows.budget().stepBytes());
    }

    public boolean mayRead() {
        return !state.payloads.onDisk.isEmpty()
                || isDue()
                || (state.rules.spillsInstances() && sumOfIds(ids -> ids.mayRead() ? 1 : 0) > 0);
    }

    void run(Runnable onProgress) {
        if (!state.rules.spillsInstances()) {
            return;
        }
        RowBudget budget = state.rows.budget();
        long loose = looseBytes();
        long most =
                leftBytes <= budget.stepBytes()
                        ? Long.MAX_VALUE
                        : Math.max(0, loose - leftBytes) + budget.stepBytes();
        for (PartitionPipeline pipeline : state.pipelines.values()) {
            if (loose > budget.keptBytes()) {
                most -= pipeline.spiller.spill(most, onProgress);
            }
            pipeline.triggerIds.spill();
        }
        mark();
        pinnedBytes = loose > budget.keptBytes() && most > 0 ? leftBytes : 0;
    }
}
