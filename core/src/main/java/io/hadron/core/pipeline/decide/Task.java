package io.hadron.core.pipeline.decide;

import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.state.Blob;
import io.hadron.core.pipeline.state.FlowInputs;
import io.hadron.core.pipeline.state.Graph;
import io.hadron.core.pipeline.view.StageKey;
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
 * @param inputs the event, followed by the stage's dependencies and its item
 * @param detail null = one record for each dependency, no item and no cause
 * @param doubtKey the key of the stage that {@link FlowInputs.Cause#doubt} names
 */
public record Task(
        Worker worker,
        long token,
        long offset,
        int run,
        long round,
        int attempt,
        boolean confirm,
        long keyHash,
        Graph graph,
        int stage,
        List<Blob> inputs,
        FlowInputs.@Nullable Detail detail,
        StageKey key,
        @Nullable StageKey doubtKey) {

    public StageSpec spec() {
        return graph.stage(stage);
    }
}
