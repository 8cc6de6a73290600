package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.RepeatSpec;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineEntry.Ordered;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.InstanceContext.LoopRounds;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;

/** Applies one order of an operator to its instance. */
public final class OrderApplier {
    private final PartitionPipeline pipeline;
    private final InstanceTable instances;
    private final PipelineInstance instance;
    private final Ordered entry;

    OrderApplier(PartitionPipeline pipeline, Ordered entry) {
        this.pipeline = pipeline;
        this.instances = pipeline.instances;
        this.instance = pipeline.instance(entry.offset());
        this.entry = entry;
    }

    void apply() {
        entry.stage().ifPresent(instance::checkStage);
        Invariant.check(
                instance.phase.isEnded() == entry.order().takesEnded(),
                "%s of an instance that is %s",
                entry.order(),
                instance.phase);
        Invariant.check(
                !instance.truncated || entry.order() == Order.CANCEL,
                "instance %d cannot run without its event",
                instance.offset);
        switch (entry.order()) {
            case COMPENSATE -> compensate();
            case RETRY, RETRY_LATEST -> retry();
            case CANCEL -> cancel();
            case REDRIVE -> redrive();
            case RERUN, RERUN_LATEST -> rerun();
        }
    }

    private void retry() {
        Invariant.check(
                instance.isParked(entry.stage()),
                "instance %d has no parked stage to retry",
                instance.offset);
        RevisionChange change =
                new RevisionChange(
                        instance,
                        instance.graph,
                        entry.order().isLatest() ? pipeline.graph() : instance.graph);
        List<StageRun> remembered = new ArrayList<>();
        BitSet anew = anew(instance, entry.order(), entry.stage());
        LoopApplier loops = new LoopApplier(pipeline, instance, entry.atMs());
        List<LoopRounds> released = new ArrayList<>();
        for (StageRun run : instance.runs) {
            if (run != null
                    && run.has(StageRun.State.PARKED)
                    && entry.stage().orElse(run.stage) == run.stage) {
                if (run.is(StageRunFlag.AT_MAX)) {
                    released.add(loops.release(run));
                } else if (anew.get(run.stage)) {
                    pipeline.forget(run);
                    // No wait keeps its place, but a withheld one would otherwise never begin.
                    boolean withheld =
                            run.is(StageRunFlag.WITHHELD) && change.to().equals(change.from());
                    if (run.tasks().stream()
                                    .anyMatch(
                                            task -> task.lastingMarks() != 0 || task.child != null)
                            && (withheld || change.keepsPlace(run.stage))) {
                        remembered.add(run);
                    }
                } else {
                    run.tasks().stream()
                            .filter(item -> item.state == StageRun.State.PARKED)
                            .forEach(item -> pipeline.change(item, StageRun.State.PENDING));
                }
                note(TimelineNote.Kind.RETRIED, run.stage, 0);
            }
        }
        revise();
        remembered.forEach(run -> remember(run, change.position(run.stage)));
        released.forEach(loops::followLatest);
        if (instance.isOverdue()) {
            pipeline.waits.beginTimeout(instance, entry.atMs());
        }
        if (instance.hops >= PipelineLimits.HOPS) {
            instance.hops = 0; // the operator allows a further chain
        }
        if (!instance.isParked(OptionalInt.empty())) {
            instances.parked.remove(instance);
        }
        pipeline.goOn(instance, entry.atMs());
    }

    /** Puts a forgotten run back, so that a cancellation still knows of its earlier attempts. */
    private void remember(StageRun run, int stage) {
        if (instance.flow != null) {
            instance.runs[stage] = run;
            run.stage = stage;
            for (StageRun task : run.tasks()) {
                task.stage = stage;
                task.state = StageRun.State.PENDING;
            }
        }
    }

    /** Returns the stages of which a retry or a rerun keeps nothing. */
    public static BitSet anew(PipelineInstance instance, Order order, OptionalInt stage) {
        if (order.isRerun() && stage.isPresent()) {
            return instance.graph.from(stage.getAsInt());
        }
        BitSet anew = new BitSet();
        for (StageRun run : instance.runs) {
            if (run != null && stage.orElse(run.stage) == run.stage) {
                anew.set(run.stage, order.isRerun() || isAllParked(run));
            }
            if (run != null
                    && stage.orElse(run.stage) == run.stage
                    && run.is(StageRunFlag.AT_MAX)) {
                anew.or(RepeatSpec.body(instance.graph.spec(), run.stage));
            }
        }
        return anew;
    }

    /**
     * Returns the stages with {@code repeat} whose loops an order takes back to their first round.
     * A rerun from within a loop repeats its last round.
     */
    public static BitSet restartedLoops(PipelineInstance instance, Order order, OptionalInt stage) {
        BitSet loops = new BitSet();
        if (order.isRerun() && stage.isEmpty()) {
            loops.set(0, instance.graph.size());
        }
        if (order.isRerun() && stage.isPresent()) {
            loops.or(instance.graph.from(stage.getAsInt()));
            int own = instance.graph.flow.loopOf(stage.getAsInt());
            if (own >= 0) {
                loops.clear(own);
            }
        }
        return loops;
    }

    private static boolean isAllParked(StageRun run) {
        return run.has(StageRun.State.PARKED)
                && run.tasks().stream().allMatch(task -> task.state == StageRun.State.PARKED);
    }

    private void revise() {
        RevisionGraph newest = pipeline.graph();
        if (entry.order().isLatest() && !newest.equals(instance.graph)) {
            new RevisionChange(instance, instance.graph, newest)
                    .apply(pipeline, entry.atMs(), entry.who().intern());
        }
    }

    private void compensate() {
        note(TimelineNote.Kind.COMPENSATING, TimelineNote.NO_STAGE, 0);
        instance.requireFlow().cancelling = true;
        // The stops below may leave no task by which the instance is known to sleep.
        new InstanceSleep(pipeline, instance).interrupt();
        WorkflowAdvancer step = new WorkflowAdvancer(pipeline, instance, entry.atMs());
        instance.graph.flow.order.stream().filter(instance::cancels).forEach(step::stop);
        // The compensation must not wait for a long back-off of the stage whose outcome it needs.
        for (StageRun task : instance.tasks()) {
            if ((task.state == StageRun.State.READY || task.state == StageRun.State.SLEEPING)
                    && task.dueMs > entry.atMs()
                    && instance.cancels(task.stage)) {
                pipeline.queue(task).remove(task);
                task.dueMs = 0;
                pipeline.queue(task).add(task);
            }
        }
        pipeline.goOn(instance, entry.atMs());
    }

    private void cancel() {
        note(TimelineNote.Kind.CANCELLED, TimelineNote.NO_STAGE, 0);
        pipeline.end(
                instance, InstancePhase.CANCELLED, PartitionPipeline.Count.CANCELLED, entry.atMs());
    }

    private void rerun() {
        instances.move(
                instance, InstancePhase.PARKED); // out of the history, before its size changes
        new LoopApplier(pipeline, instance, entry.atMs())
                .restart(restartedLoops(instance, entry.order(), entry.stage()));
        BitSet anew = anew(instance, entry.order(), entry.stage());
        for (StageRun run : instance.runs) {
            if (run != null && anew.get(run.stage)) {
                pipeline.forget(run);
                pipeline.waits.rewind(
                        instance, run.stage, entry.stage().equals(OptionalInt.of(run.stage)));
            }
        }
        if (instance.flow != null
                && entry.stage().stream().noneMatch(instance.graph.flow.recovering::get)) {
            instance.flow.cancelling = false;
        }
        if (instance.flow != null && instance.flow.mailbox != null) {
            instance.flow.mailbox.cancelAtMs = WorkflowState.NEVER;
        }
        instance.run++;
        instance.timeMs = 0;
        note(TimelineNote.Kind.RERUN, entry.stage().orElse(TimelineNote.NO_STAGE), instance.run);
        revise();
        reopen();
        CallAddress caller = instance.caller();
        if (caller != null && !instance.phase.isEnded()) {
            pipeline.ends.answer(instance, caller);
        }
    }

    /** The unfinished stages begin again in the same run, and so with their idempotency keys. */
    private void redrive() {
        instances.move(
                instance, InstancePhase.PARKED); // out of the history, before its size changes
        instance.timeMs = 0;
        note(TimelineNote.Kind.REDRIVEN, TimelineNote.NO_STAGE, 0);
        reopen();
    }

    private void reopen() {
        pipeline.waits.beginTimeout(instance, entry.atMs());
        pipeline.keys.add(instance);
        instances.joinKeyQueue(instance);
        instances.admit(instance);
    }

    private void note(TimelineNote.Kind kind, int stage, int attempt) {
        instances.note(
                instance,
                new TimelineNote(entry.atMs(), kind, stage, attempt, 0, entry.who().intern()));
    }
}
