package io.hadron.core.pipeline.decide;

import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.RevisionGraph;
import io.hadron.core.pipeline.state.WorkflowTaskInputs;
import io.hadron.core.pipeline.view.StageKeyBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An attempt at a stage, for a worker. It may be sent when all entries before it are committed.
 *
 * @param round tells these attempts from those before a retry or a redrive, whose numbers they
 *     repeat
 * @param attempt from 1
 * @param confirm an earlier try may have killed its worker, so the worker must wait until its take
 *     is committed
 * @param suspect the worker must run no other suspect beside this one
 * @param inputs the event, followed by the stage's dependencies and its item
 * @param detail null = one record for each dependency, no item and no cause
 * @param doubtKey the key of the stage that {@link WorkflowTaskInputs.Cause#doubt} names
 */
public record AssignedTask(
        ConnectedWorker worker,
        long token,
        long offset,
        int run,
        long round,
        int attempt,
        boolean confirm,
        boolean suspect,
        long keyHash,
        RevisionGraph graph,
        int stage,
        List<PayloadRef> inputs,
        WorkflowTaskInputs.@Nullable Detail detail,
        StageKeyBuilder key,
        @Nullable StageKeyBuilder doubtKey) {

    public StageSpec spec() {
        return graph.stage(stage);
    }
}
