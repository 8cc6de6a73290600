package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.StageRun.State;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;

/** Moves one unpacked instance of a workflow on, at one time. Part of the stored format. */
record WorkflowAdvancer(PartitionPipeline pipeline, PipelineInstance instance, long atMs) {
    /** Begins the stages that can. Ends the instance, or takes it out of the running ones. */
    void advance() {
        for (StageRun run : instance.runs) {
            if (run instanceof FanOutStageRun each) {
                beginItems(each);
            } else if (run != null && isRetriedStandIn(run)) {
                pipeline.forget(run);
                begin(run.stage);
                Objects.requireNonNull(instance.runs[run.stage])
                        .tasks()
                        .forEach(task -> task.set(StageRunFlag.WITHHELD, true));
            } else if (run != null) {
                beginPending(run);
            }
        }
        DerivedStageStates states = new DerivedStageStates(instance);
        while (parkUnhandled(states)
                || beginHandler(states)
                || pipeline.failures.releaseLetter(instance, states, atMs)
                || beginOrdinary(states)
                || parkWithheld(states)) {
            if (instance.phase.isEnded()) {
                return;
            }
            states = new DerivedStageStates(instance);
        }
        if (states.allEnded()) {
            end(states);
        } else if (!states.any(State.READY) && !states.any(State.TAKEN)) {
            Invariant.check(
                    states.any(State.PARKED) || states.any(State.WAITING),
                    "instance %d waits for nothing",
                    instance.offset);
            pipeline.instances.move(
                    instance,
                    states.any(State.PARKED) ? InstancePhase.PARKED : InstancePhase.WAITING);
            if (instance.phase == InstancePhase.PARKED) {
                pipeline.ends.report(instance, atMs);
            }
        }
    }

    private WorkflowGraph graph() {
        return instance.graph.flow;
    }

    /** A withheld stage is parked as one task, even if it has items or is a wait. */
    private static boolean isRetriedStandIn(StageRun run) {
        return run.state == State.PENDING
                && run.is(StageRunFlag.WITHHELD)
                && (run.spec().each() != null || run.spec().await() != null);
    }

    private boolean parkUnhandled(DerivedStageStates states) {
        boolean changed = false;
        for (StageRun run : instance.runs) {
            if (run != null && states.isUnhandled(run.stage) && !instance.phase.isEnded()) {
                changed = true;
                for (StageRun task : run.tasks()) {
                    if (task.state == State.FAILED && instance.phase.isEnded()) {
                        // One dead letter stands for all items, so a rerun tries them all again.
                        task.state = State.PENDING;
                    } else if (task.state == State.FAILED) {
                        pipeline.failures.unhandled(
                                task, atMs, instance.reason(task.stage, OptionalInt.of(task.item)));
                    }
                }
                if (run instanceof FanOutStageRun each) {
                    each.sum();
                }
            }
        }
        return changed;
    }

    private boolean beginHandler(DerivedStageStates states) {
        for (int stage : graph().order) {
            List<Integer> named = graph().node(stage).named();
            if (!named.isEmpty() && states.canBegin(stage)) {
                if (stopLoopAtMax(stage)) {
                    return true;
                }
                // The stop is stored, so that no later retry does what is compensated here.
                for (int other : named) {
                    if (instance.runs[other] == null && states.of(other) != State.SKIPPED) {
                        newRun(other).state = State.STOPPED;
                    }
                    stop(other);
                }
                for (int earlier : instance.graph.predecessors(stage)) {
                    if (instance.runs[earlier] == null && states.of(earlier) == State.STOPPED) {
                        newRun(earlier).state = State.STOPPED;
                    }
                }
                begin(stage);
                return true;
            }
        }
        return false;
    }

    /** The round of such a loop is finished, so a compensation must not get its outputs. */
    private boolean stopLoopAtMax(int handler) {
        for (int earlier : instance.graph.predecessors(handler)) {
            StageRun last = instance.atMax(earlier);
            if (last != null) {
                LoopApplier loops = new LoopApplier(pipeline, instance, atMs);
                loops.stop(loops.release(last));
                return true;
            }
        }
        return false;
    }

    private boolean beginOrdinary(DerivedStageStates states) {
        boolean changed = false;
        for (int stage : graph().order) {
            if (states.canBegin(stage) && !instance.phase.isEnded()) {
                begin(stage);
                changed = true;
            }
        }
        return changed;
    }

    /** Leaves it to an operator whether a compensation runs that lacks an input or a call. */
    private boolean parkWithheld(DerivedStageStates states) {
        if (!pipeline.rules.tracksUnknownOutcomes() || !states.allEnded()) {
            return false;
        }
        for (int stage : graph().order) {
            WorkflowGraph.Source absent = new OwedCompensation(instance, states).withheld(stage);
            if (absent != null) {
                StageSpec work = instance.graph.stage(absent.stage());
                String reason =
                        work.name()
                                + " is not undone, because its output "
                                + work.outputs().get(absent.output()).name()
                                + " is absent; a retry runs this stage without that input";
                withhold(stage, reason);
                return true;
            }
        }
        UncalledCompensation.Question open = new UncalledCompensation(instance, states).find();
        if (open != null) {
            withhold(open.handler(), open.reason());
        }
        return open != null;
    }

    private void withhold(int stage, String reason) {
        StageRun run = newRun(stage);
        run.set(StageRunFlag.WITHHELD, true);
        pipeline.park(run, atMs, TimelineNote.shorten(reason).intern());
    }

    private void begin(int stage) {
        StageSpec spec = instance.graph.stage(stage);
        if (spec.each() != null) {
            int count =
                    WorkflowTaskInputs.records(instance, graph().node(stage).needs().getLast())
                            .size();
            FanOutStageRun each = new FanOutStageRun(instance, stage, atMs, count);
            instance.runs[stage] = each;
            beginItems(each);
        } else if (spec.await() != null) {
            pipeline.waits.begin(newRun(stage), spec.await(), atMs);
        } else if (spec.call() != null) {
            StageRun run = newRun(stage);
            run.state = State.PENDING;
            beginPending(run);
        } else {
            StageRun run = newRun(stage);
            pipeline.queue(run).add(run);
        }
    }

    private StageRun newRun(int stage) {
        StageRun run = new StageRun(instance, stage, atMs);
        instance.runs[stage] = run;
        return run;
    }

    private void beginPending(StageRun task) {
        if (task.state == State.PENDING) {
            task.marks = task.number == instance.run ? task.lastingMarks() : 0;
            task.child = task.number == instance.run ? task.child : null;
            task.attempts = 0;
            task.dueMs = 0;
            task.sinceMs = atMs;
            task.number = instance.run;
            if (task.spec().call() == null) {
                pipeline.change(task, State.READY);
            } else {
                pipeline.calls.begin(task);
            }
        }
    }

    private void beginItems(FanOutStageRun each) {
        if (each.state == State.DONE) {
            return;
        }
        each.tasks().forEach(this::beginPending);
        each.sum();
        if (each.state == State.DONE) {
            pipeline.instances.note(
                    instance,
                    each.ended(TimelineNote.Kind.DONE, atMs, Math.max(0, atMs - each.sinceMs), ""));
        }
    }

    /**
     * Stops what has begun of a stage, except for running attempts, children, and outcomes that
     * must be known.
     */
    void stop(int stage) {
        StageRun run = instance.runs[stage];
        if (run == null) {
            return;
        }
        if (run.is(StageRunFlag.AT_MAX)) {
            var _ = new LoopApplier(pipeline, instance, atMs).release(run);
            return;
        }
        for (StageRun task : run.tasks()) {
            boolean awaitsChild = task.isCalling() && pipeline.calls.cancel(task, true);
            if (!awaitsChild
                    && !task.state.isEnded()
                    && task.state != State.TAKEN
                    && !task.mayBeAtWorker()
                    && !task.awaitsResult()) {
                pipeline.change(task, State.STOPPED);
            }
        }
        if (run instanceof FanOutStageRun each) {
            each.sum();
        }
        if (!instance.isParked(OptionalInt.empty())) {
            pipeline.instances.parked.remove(instance);
        }
    }

    private void end(DerivedStageStates states) {
        for (int stage : graph().order) {
            if (states.of(stage) == State.SKIPPED) {
                pipeline.queue(instance.graph.stage(stage)).skipped++;
            }
        }
        boolean failed = states.any(State.FAILED);
        if (states.any(State.STOPPED) && (instance.requireFlow().cancelling || !failed)) {
            pipeline.end(
                    instance, InstancePhase.CANCELLED, PartitionPipeline.Count.CANCELLED, atMs);
        } else if (failed) {
            pipeline.end(
                    instance, InstancePhase.COMPENSATED, PartitionPipeline.Count.COMPENSATED, atMs);
        } else {
            pipeline.end(instance, InstancePhase.DONE, PartitionPipeline.Count.DONE, atMs);
        }
    }
}
