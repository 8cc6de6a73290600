package io.hadron.core.pipeline.view;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.StageRun;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The leader's workers, as far as views show them. They are not stored, so a follower has none. */
public interface WorkerTable {
    /** Returns the names of the workers of a stage, sorted. */
    List<String> names(ObjectId pipeline, String stage);

    /** Returns the runs of a stage that are at workers. */
    Stream<StageRun> offeredRuns(ObjectId pipeline, String stage);

    /** Returns the runs of a stage that go on without a channel. Reads all running attempts. */
    Stream<StageRun> orphanedRuns(ObjectId pipeline, String stage);

    /** Counts the workers of a pipeline that ask for tasks, and may get some. */
    long askingWorkers(PartitionPipeline pipeline);

    /** Counts the tasks whose end the workers have not reported. */
    int heldTasks();

    /** Returns the idempotency key that a stage has, or would get now. */
    StageKeyBuilder key(PartitionPipeline pipeline, PipelineInstance instance, String stage);

    /** Returns a stage whose workers are all too old for the key of its next task, or null. */
    @Nullable String unservedStage(PartitionPipeline pipeline);
}
