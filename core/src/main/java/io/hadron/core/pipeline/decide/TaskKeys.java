package io.hadron.core.pipeline.decide;

import io.hadron.core.pipeline.model.EventIdentity;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.state.FlowInputs;
import io.hadron.core.pipeline.state.Instance;
import io.hadron.core.pipeline.state.OpenRecord;
import io.hadron.core.pipeline.state.Pipeline;
import io.hadron.core.pipeline.state.StageQueue;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.view.StageKey;
import java.util.ArrayList;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses the idempotency keys of a pipeline's tasks. See {@code KeyForms}. */
record TaskKeys(Pipeline pipeline, Crews crews) {
    /** Returns the key that a stage has, or would get now. */
    StageKey of(Instance instance, String stage) {
        EventIdentity event = instance.identity();
        if (event == null) {
            Map.Entry<Long, Long> restored = pipeline.keyIds().floorEntry(instance.offset);
            long id = restored == null ? pipeline.id.value() : restored.getValue();
            return new StageKey(pipeline.name, id, instance.offset, null, stage, false);
        }
        return new StageKey(
                pipeline.name,
                event.origin(),
                instance.offset,
                byWork(instance, stage) ? event.work() : null,
                stage,
                true);
    }

    /** Returns the key of a task that goes to a worker, and logs its form if that was open. */
    StageKey fix(StageRun run, OpenRecord record) {
        Instance instance = run.instance;
        StageKey key = of(instance, run.spec().name());
        if (hasWork(instance) && pipeline.keyForms.byWork(key.stage(), instance.offset) == null) {
            record.decide(
                    new PipelineEntry.KeysChosen(
                            pipeline.id, key.stage(), instance.offset + 1, key.work() != null));
        }
        return key;
    }

    /** Returns the key of the stage that makes a task's cause uncertain, or null. */
    @Nullable StageKey ofDoubt(Instance instance, FlowInputs.@Nullable Detail detail) {
        FlowInputs.Cause cause = detail == null ? null : detail.cause();
        FlowInputs.Doubt doubt = cause == null ? null : cause.doubt();
        return doubt == null ? null : of(instance, doubt.stage());
    }

    /** Tells whether the worker would give its handler the right keys for a task. */
    boolean suits(Worker worker, StageRun run) {
        if (!worker.buildsKeys || !hasWork(run.instance)) {
            return true;
        }
        StageKey doubt =
                run.spec().onFailure().isEmpty()
                        ? null
                        : ofDoubt(run.instance, FlowInputs.collect(run, new ArrayList<>()));
        return !byWork(run.instance, run.spec().name()) && (doubt == null || doubt.work() == null);
    }

    /** Returns a stage whose next task suits none of its workers, or null. */
    @Nullable String unservedStage() {
        for (Crew crew : crews.all()) {
            StageQueue queue = crew.pipeline.equals(pipeline) ? crew.queue() : null;
            if (queue != null
                    && !queue.due().isEmpty()
                    && crew.workers.stream()
                            .noneMatch(worker -> suits(worker, queue.due().first()))) {
                return crew.stage;
            }
        }
        return null;
    }

    private static boolean hasWork(Instance instance) {
        return instance.identity() != null && instance.identity().work() != null;
    }

    private boolean byWork(Instance instance, String stage) {
        if (!hasWork(instance)) {
            return false;
        }
        Boolean chosen = pipeline.keyForms.byWork(stage, instance.offset);
        // The workers of all stages count, since a compensation builds the key of its cause.
        return chosen != null ? chosen : !crews.buildKeys(pipeline);
    }
}
