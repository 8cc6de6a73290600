package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.StageRunFlag;

/**
 * Lets an unpacked instance give up its place while handlers have postponed all its tasks. It is
 * then delayed like one whose event has a delay, so it keeps its key and may become a row. Part of
 * the stored format.
 */
record InstanceSleep(PartitionPipeline pipeline, PipelineInstance instance) {
    /** A task that is due this soon is not worth a sleep. */
    private static final long LEAST_MS = 1_000;

    /** Puts a running instance to sleep, unless one of its tasks needs the place. */
    void beginIfPostponed(long atMs) {
        long dueMs = Long.MAX_VALUE;
        for (StageRun task : instance.tasks()) {
            if (task.isActive()) {
                if (!task.is(StageRunFlag.MAY_SLEEP) || task.dueMs < atMs + LEAST_MS) {
                    return;
                }
                dueMs = Math.min(dueMs, task.dueMs);
            }
        }
        if (dueMs < Long.MAX_VALUE) {
            change(StageRun.State.READY, StageRun.State.SLEEPING);
            instance.timeMs = Math.max(1, dueMs + pipeline.waits.wallAheadMs);
            pipeline.instances.move(instance, InstancePhase.DELAYED);
        }
    }

    /** Queues a sleeping instance before its time, because an event or an order has changed it. */
    void interrupt() {
        if (instance.phase == InstancePhase.DELAYED && instance.hasSleepingTask()) {
            pipeline.instances.move(instance, InstancePhase.QUEUED);
            instance.timeMs = 0;
        }
    }

    /** Makes the tasks of an instance that runs again ready. They keep their times. */
    void end() {
        change(StageRun.State.SLEEPING, StageRun.State.READY);
    }

    private void change(StageRun.State from, StageRun.State to) {
        for (StageRun task : instance.tasks()) {
            if (task.state == from) {
                pipeline.change(task, to);
            }
        }
    }
}
