package io.hadron.core.pipeline;

import io.hadron.core.model.StageSpec;
import java.util.List;

/**
 * An attempt at a stage, for a worker. It may be sent when all entries before it are committed.
 *
 * @param attempt from 1
 * @param confirm an earlier try may have killed its worker, so the worker must wait until its take
 *     is committed
 * @param inputs the event, followed by the stage's dependencies
 */
public record Task(
        Worker worker,
        long token,
        long offset,
        int run,
        int attempt,
        boolean confirm,
        long keyHash,
        Graph graph,
        int stage,
        List<Blob> inputs) {
    public StageSpec spec() {
        return graph.stage(stage);
    }
}
