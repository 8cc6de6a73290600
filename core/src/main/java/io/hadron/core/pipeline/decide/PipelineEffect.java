package io.hadron.core.pipeline.decide;

import io.hadron.core.model.ObjectId;
import java.util.List;

/**
 * An action for the driver. Outputs are not effects: every leader must send them until they are
 * placed, so they are state.
 */
public sealed interface PipelineEffect {
    /** Push the tasks to their workers, once the urgent entries so far are committed. */
    record SendTasks(List<AssignedTask> tasks) implements PipelineEffect {}

    /** The offers have stopped at their limit: ask for more in another turn. */
    record OfferAgain() implements PipelineEffect {}

    /** End the channels of the workers of a deleted pipeline, at once. */
    record DismissWorkers(ObjectId pipeline, String name) implements PipelineEffect {}
}
