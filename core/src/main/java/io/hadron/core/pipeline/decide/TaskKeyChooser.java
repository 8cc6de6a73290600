package io.hadron.core.pipeline.decide;

import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.KeyRenewals;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.StageQueue;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.state.WorkflowTaskInputs;
import io.hadron.core.pipeline.view.StageKeyBuilder;
import java.util.ArrayList;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses the idempotency keys of a pipeline's tasks. See {@code IdempotencyKeyForms}. */
record TaskKeyChooser(PartitionPipeline pipeline, PipelineWorkers workerTable) {
    /** Returns the key that a stage has, or would get now. */
    StageKeyBuilder of(PipelineInstance instance, String stage) {
        EventIdentity event = instance.identity();
        int position = instance.graph().spec().stageIndex(stage);
        int round = position < 0 ? 1 : instance.round(position);
        if (event == null) {
            Map.Entry<Long, Long> restored = pipeline.keyIds().floorEntry(instance.offset);
            long id = restored == null ? pipeline.id.value() : restored.getValue();
            return new StageKeyBuilder(
                    pipeline.name,
                    id,
                    instance.offset,
                    null,
                    stage,
                    round > 1,
                    round,
                    KeyRenewals.NONE);
        }
        return new StageKeyBuilder(
                pipeline.name,
                event.origin(),
                instance.offset,
                byWork(instance, stage) ? event.work() : null,
                stage,
                true,
                round,
                instance.renewals());
    }

    /** Returns the key of a task that goes to a worker, and logs its form if that was open. */
    StageKeyBuilder fix(StageRun run, OpenLogRecord record) {
        PipelineInstance instance = run.instance;
        StageKeyBuilder key = of(instance, run.spec().name());
        if (hasWork(instance)
                && instance.caller() == null
                && pipeline.keyForms.byWork(key.stage(), instance.offset) == null) {
            record.decide(
                    new PipelineEntry.KeysChosen(
                            pipeline.id, key.stage(), instance.offset + 1, key.work() != null));
        }
        return key;
    }

    /** Returns the key of the stage that makes a task's cause uncertain, or null. */
    @Nullable StageKeyBuilder ofDoubt(
            PipelineInstance instance, WorkflowTaskInputs.@Nullable Detail detail) {
        WorkflowTaskInputs.Cause cause = detail == null ? null : detail.cause();
        WorkflowTaskInputs.Doubt doubt = cause == null ? null : cause.doubt();
        return doubt == null ? null : of(instance, doubt.stage());
    }

    /** Tells whether the worker would give its handler the right keys for a task. */
    boolean suits(ConnectedWorker worker, StageRun run) {
        if (!worker.buildsKeys) {
            return true;
        }
        StageKeyBuilder doubt =
                run.spec().onFailure().isEmpty()
                        ? null
                        : ofDoubt(run.instance, WorkflowTaskInputs.collect(run, new ArrayList<>()));
        return run.instance.round(run.stage()) == 1
                && !byWork(run.instance, run.spec().name())
                && (doubt == null || (doubt.work() == null && doubt.round() == 1));
    }

    /** Returns a stage whose next task suits none of its workers, or null. */
    @Nullable String unservedStage() {
        for (StageWorkers pool : workerTable.all()) {
            StageQueue queue = pool.pipeline.equals(pipeline) ? pool.queue() : null;
            if (queue != null
                    && !queue.due().isEmpty()
                    && pool.workers.stream()
                            .noneMatch(worker -> suits(worker, queue.due().first()))) {
                return pool.stage;
            }
        }
        return null;
    }

    private static boolean hasWork(PipelineInstance instance) {
        return instance.identity() != null && instance.identity().work() != null;
    }

    private boolean byWork(PipelineInstance instance, String stage) {
        if (!hasWork(instance)) {
            return false;
        }
        if (instance.caller() != null) {
            // The next child of the same call has another place, and must repeat the key.
            return true;
        }
        Boolean chosen = pipeline.keyForms.byWork(stage, instance.offset);
        // The workers of all stages count, since a compensation builds the key of its cause.
        return chosen != null ? chosen : !workerTable.buildKeys(pipeline);
    }
}
