package io.hadron.core.pipeline.state;

import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.InstanceTimeline;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Completed;
import io.hadron.core.pipeline.model.PipelineEntry.Failed;
import io.hadron.core.pipeline.model.PipelineEntry.GivenUp;
import io.hadron.core.pipeline.model.PipelineEntry.Out;
import io.hadron.core.pipeline.model.PipelineEntry.Piece;
import io.hadron.core.pipeline.model.PipelineEntry.Ref;
import io.hadron.core.pipeline.model.PipelineEntry.Taken;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;

/** Applies the entries that begin and end the attempts at a stage. */
record AttemptApplier(PayloadRefCounts payloads, OutputLanes outputs) {

    void taken(PartitionPipeline pipeline, Taken entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.READY);
        StageQueue queue = pipeline.queue(run);
        queue.remove(run);
        run.state = StageRun.State.TAKEN;
        run.attempts++;
        run.extraSeconds = 0;
        run.set(StageRunFlag.PULLED, false);
        run.set(StageRunFlag.AHEAD, false);
        run.set(StageRunFlag.MAY_SLEEP, false);
        run.dueMs = entry.atMs();
        run.worker = entry.worker().intern();
        queue.add(run);
    }

    void completed(PartitionPipeline pipeline, Completed entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        int declared = run.spec().outputs().size();
        Invariant.check(
                declared == entry.outputs().size(),
                "%d outputs instead of %d",
                entry.outputs().size(),
                declared);
        if (declared > 0) {
            StageRun.Result[] results = new StageRun.Result[declared];
            for (int i = 0; i < declared; i++) {
                Out out = entry.outputs().get(i);
                results[i] =
                        result(
                                pipeline,
                                run,
                                entry.ref(),
                                i,
                                new Piece(i, out.target(), out.size()),
                                0);
            }
            run.results = results;
        }
        done(pipeline, run, entry.atMs(), entry.tookMs());
        goOn(pipeline, run, entry.atMs());
    }

    void produced(PartitionPipeline pipeline, PipelineEntry.Produced entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        produce(pipeline, run, entry);
        goOn(pipeline, run, entry.atMs());
    }

    /** Completes a task of a workflow, without advancing its instance. */
    void produce(PartitionPipeline pipeline, StageRun run, PipelineEntry.Produced entry) {
        Invariant.check(
                run.instance.flow != null, "instance %d is no workflow", run.instance.offset);
        List<StageRun.Result> kept =
                run.is(StageRunFlag.AT_MAX) ? keptAtMax(run, entry.absent()) : List.of();
        StageRun.Result[] results =
                kept.toArray(new StageRun.Result[kept.size() + entry.pieces().size()]);
        int position = 0;
        for (int i = kept.size(); i < results.length; i++) {
            Piece piece = entry.pieces().get(i - kept.size());
            position = i > 0 && results[i - 1].output == piece.output() ? position + 1 : 0;
            results[i] = result(pipeline, run, entry.ref(), i, piece, position);
        }
        run.results = results.length == 0 ? null : results;
        run.absent = (char) (entry.absent() & (run.is(StageRunFlag.AT_MAX) ? run.absent : -1));
        done(pipeline, run, entry.atMs(), entry.tookMs());
    }

    /** An operator who ends a loop replaces only the outputs that the resolution names. */
    private List<StageRun.Result> keptAtMax(StageRun run, int absent) {
        List<StageRun.Result> kept = new ArrayList<>();
        for (StageRun.Result result : run.results()) {
            if ((absent & (1 << result.output)) != 0) {
                kept.add(result);
            } else if (result.kept != null) {
                payloads.release(result.kept);
            }
        }
        return kept;
    }

    private static void done(PartitionPipeline pipeline, StageRun run, long atMs, long tookMs) {
        StageQueue queue = pipeline.queue(run);
        queue.remove(run);
        queue.done += run.is(StageRunFlag.AT_MAX) ? 0 : 1;
        run.state = StageRun.State.DONE;
        if (run.item < 0) {
            pipeline.instances.note(
                    run.instance, run.ended(TimelineNote.Kind.DONE, atMs, tookMs, ""));
        }
        if (run.spec().repeat() != null) {
            new LoopApplier(pipeline, run.instance, atMs).roundEnded(run);
        }
    }

    /**
     * A reopened task took no place among the running instances, so the next stages wait for one.
     * With tenants, so does each round.
     */
    private static void goOn(PartitionPipeline pipeline, StageRun run, long atMs) {
        PipelineInstance instance = run.instance;
        boolean yields =
                run.is(StageRunFlag.REOPENED)
                        && pipeline.instances.running > pipeline.graph().spec().maxParallel();
        yields |=
                pipeline.instances.turns.used
                        && pipeline.instances.queued() > 0
                        && instance.phase == InstancePhase.RUNNING
                        && !run.isCurrent();
        if (yields
                && instance.phase == InstancePhase.RUNNING
                && instance.tasks().stream().noneMatch(StageRun::isActive)) {
            pipeline.instances.admit(instance);
        } else {
            pipeline.goOn(instance, atMs);
        }
    }

    /**
     * @param position of the record in the list of its output
     */
    private StageRun.Result result(
            PartitionPipeline pipeline,
            StageRun run,
            Ref ref,
            int index,
            Piece piece,
            int position) {
        PipelineInstance instance = run.instance;
        PayloadRef blob = payloads.next(piece.size());
        StageRun.Result result = new StageRun.Result();
        result.output = piece.output();
        result.kept =
                instance.graph.keeps(run.stage, piece.output())
                                || instance.graph.shows(run.stage, piece.output(), piece.size())
                        ? payloads.hold(blob)
                        : null;
        TargetPartition target = piece.target();
        if (target != null) {
            result.partition = target.partition();
            StageSpec.Output declared = run.spec().outputs().get(piece.output());
            outputs.add(
                    target,
                    Objects.requireNonNull(declared.stream()),
                    new PendingOutput(
                            blob,
                            pipeline.name,
                            ref,
                            run.number,
                            index,
                            instance.hops + 1,
                            null,
                            run.recordId(pipeline, declared.name() + "/" + position)));
        }
        return result;
    }

    void failed(PartitionPipeline pipeline, Failed entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        run.set(StageRunFlag.HARMLESS, false);
        Invariant.check(
                run.hasAttemptsLeft(), "a retry after the last of %d attempts", run.attempts);
        pipeline.endAttempt(run, entry.atMs(), entry.tookMs(), entry.reason());
        run.state = StageRun.State.READY;
        run.dueMs = entry.dueMs();
        pipeline.queue(run).add(run);
    }

    void givenUp(PartitionPipeline pipeline, GivenUp entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        pipeline.endAttempt(run, entry.atMs(), entry.tookMs(), entry.reason());
        pipeline.failures.giveUp(run, entry.atMs(), entry.reason());
        goOn(pipeline, run, entry.atMs());
    }

    void marked(PartitionPipeline pipeline, PipelineEntry.Marked entry) {
        Ref ref = entry.ref();
        switch (entry.fact()) {
            case LENT -> run(pipeline, ref, StageRun.State.READY).set(StageRunFlag.LENT, true);
            case RETURNED ->
                    returned(pipeline, run(pipeline, ref, StageRun.State.READY), entry.atMs());
            case PULLED -> run(pipeline, ref, StageRun.State.TAKEN).set(StageRunFlag.PULLED, true);
            case AHEAD -> run(pipeline, ref, StageRun.State.TAKEN).set(StageRunFlag.AHEAD, true);
            case REJECTED ->
                    run(pipeline, ref, StageRun.State.TAKEN).set(StageRunFlag.REJECTED, true);
            case HARMLESS ->
                    run(pipeline, ref, StageRun.State.READY).set(StageRunFlag.HARMLESS, true);
            case MAY_SLEEP -> {
                StageRun run = run(pipeline, ref, StageRun.State.READY);
                run.set(StageRunFlag.MAY_SLEEP, true);
                new InstanceSleep(pipeline, run.instance).beginIfPostponed(entry.atMs());
            }
            case UNUSABLE_RESULT, LATE_RESULT ->
                    hadEffect(
                            pipeline,
                            ref,
                            entry.atMs(),
                            entry.fact() == PipelineEntry.Fact.LATE_RESULT);
            case INTERRUPTED ->
                    interrupted(pipeline, run(pipeline, ref, StageRun.State.TAKEN), entry.atMs());
        }
    }

    private static void returned(PartitionPipeline pipeline, StageRun run, long atMs) {
        run.set(StageRunFlag.LENT, false);
        stopIfCancelled(pipeline, run, atMs);
    }

    private static void stopIfCancelled(PartitionPipeline pipeline, StageRun run, long atMs) {
        if (run.instance.cancels(run.stage)) {
            new WorkflowAdvancer(pipeline, run.instance, atMs).stop(run.stage);
            pipeline.goOn(run.instance, atMs);
        }
    }

    private static void interrupted(PartitionPipeline pipeline, StageRun run, long atMs) {
        pipeline.instances.note(
                run.instance,
                run.ended(TimelineNote.Kind.INTERRUPTED, atMs, Math.max(0, atMs - run.dueMs), ""));
        run.attempts--;
        run.dueMs = 0;
        run.set(StageRunFlag.INTERRUPTED, true);
        pipeline.change(run, StageRun.State.READY);
    }

    /** The instance may rest, since a late result comes at any time. */
    private static void hadEffect(PartitionPipeline pipeline, Ref ref, long atMs, boolean late) {
        StageRun run =
                Objects.requireNonNull(
                        pipeline.instance(ref.offset()).task(ref.stage(), ref.item()));
        run.set(StageRunFlag.HAD_EFFECT, true);
        run.set(StageRunFlag.TRIED, true);
        if (late) {
            pipeline.instances.note(
                    run.instance, run.note(TimelineNote.Kind.LATE_RESULT, atMs, ""));
        }
    }

    void postponed(PartitionPipeline pipeline, PipelineEntry.Postponed entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        StageQueue queue = pipeline.queue(run);
        queue.remove(run);
        queue.postponed++;
        pipeline.instances.note(
                run.instance,
                new TimelineNote(
                        entry.atMs(),
                        TimelineNote.Kind.POSTPONED,
                        run.stage,
                        InstanceTimeline.postponements(run.instance.notes, run.stage) + 1,
                        entry.tookMs(),
                        run.worker,
                        entry.reason(),
                        run.item));
        // No attempt that is not counted can be resumed from here on, but its doubt stays.
        if (!entry.sole()) {
            run.set(StageRunFlag.TRIED, true);
        }
        run.set(StageRunFlag.LENT, false);
        run.set(StageRunFlag.INTERRUPTED, false);
        run.attempts--;
        run.sinceMs++;
        if (pipeline.rules.hasSafeDefaults() && !run.is(StageRunFlag.POSTPONED)) {
            run.set(StageRunFlag.POSTPONED, true);
            run.sinceMs = Math.max(run.sinceMs, entry.atMs());
        }
        run.state = StageRun.State.READY;
        run.dueMs = entry.dueMs();
        queue.add(run);
        stopIfCancelled(pipeline, run, entry.atMs());
    }

    void dropped(PartitionPipeline pipeline, PipelineEntry.OutputsDropped entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        pipeline.instances.note(
                run.instance, run.ended(TimelineNote.Kind.DROPPED, entry.atMs(), 0, entry.names()));
    }

    void extended(PartitionPipeline pipeline, PipelineEntry.Extended entry) {
        run(pipeline, entry.ref(), StageRun.State.TAKEN).extraSeconds = entry.seconds();
    }

    void reopened(PartitionPipeline pipeline, PipelineEntry.Reopened entry) {
        PipelineInstance instance = pipeline.instance(entry.ref().offset());
        new InstanceSleep(pipeline, instance).interrupt();
        pipeline.instances.move(instance, InstancePhase.RUNNING);
        StageRun run = run(pipeline, entry.ref(), StageRun.State.PARKED);
        pipeline.change(run, StageRun.State.TAKEN);
        run.set(StageRunFlag.REOPENED, true);
        run.set(StageRunFlag.REJECTED, false);
        run.set(StageRunFlag.LETTER, false);
        if (!instance.isParked(OptionalInt.empty())) {
            pipeline.instances.parked.remove(instance);
        }
        if (!entry.operator().isEmpty()) {
            run.set(StageRunFlag.RESOLVED, true);
            run.worker = entry.operator().intern();
            pipeline.instances.note(
                    instance, run.ended(TimelineNote.Kind.RESOLVED, entry.atMs(), 0, ""));
        }
    }

    /** Returns the stage of an entry. It must have this state, in an instance that runs. */
    private static StageRun run(PartitionPipeline pipeline, Ref ref, StageRun.State expected) {
        PipelineInstance instance = pipeline.instance(ref.offset());
        instance.checkStage(ref.stage());
        StageRun run = instance.task(ref.stage(), ref.item());
        if (run == null || run.state != expected) {
            throw new InvariantViolation(
                    "stage "
                            + ref.stage()
                            + " of instance "
                            + ref.offset()
                            + " of "
                            + pipeline.name
                            + " is not "
                            + expected);
        }
        Invariant.check(
                instance.phase == InstancePhase.RUNNING,
                "instance %d has an active stage, but does not run",
                instance.offset);
        return run;
    }
}
