package io.hadron.client.admin;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The figures of a pipeline, with those of its limits and calls.
 *
 * @param heldBack the due tasks that have a worker but wait for their stage's {@code limit}, by
 *     stage; stages without any are left out
 * @param calls the stages that call another pipeline
 */
public record PipelineOverview(
        PipelineHealth health, Map<String, Long> heldBack, Set<String> calls) {
    /** Returns the overview of a pipeline that has neither limits nor calls. */
    public static PipelineOverview of(PipelineInfo info) {
        return new PipelineOverview(
                new PipelineHealth(info, Map.of(), List.of()), Map.of(), Set.of());
    }

    /** Returns the figures. */
    public PipelineInfo info() {
        return health.info();
    }
}
