package io.hadron.core.pipeline;

import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.PipelineEntry.Completed;
import io.hadron.core.pipeline.PipelineEntry.Failed;
import io.hadron.core.pipeline.PipelineEntry.GivenUp;
import io.hadron.core.pipeline.PipelineEntry.Out;
import io.hadron.core.pipeline.PipelineEntry.Piece;
import io.hadron.core.pipeline.PipelineEntry.Ref;
import io.hadron.core.pipeline.PipelineEntry.Taken;
import java.util.Arrays;
import java.util.Objects;

/** Applies the entries that begin and end the attempts at a stage. */
final class AttemptApplier {
    private final PayloadTable payloads;
    private final OutputLanes outputs;

    AttemptApplier(PayloadTable payloads, OutputLanes outputs) {
        this.payloads = payloads;
        this.outputs = outputs;
    }

    void taken(Pipeline pipeline, Taken entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.READY);
        StageQueue queue = pipeline.queue(run);
        queue.remove(run);
        run.state = StageRun.State.TAKEN;
        run.attempts++;
        run.dueMs = entry.atMs();
        run.worker = entry.worker().intern();
        queue.add(run);
    }

    void completed(Pipeline pipeline, Completed entry) {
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
                                new Piece(i, out.target(), out.size()));
            }
            run.results = results;
        }
        done(pipeline, run, entry.atMs(), entry.tookMs());
    }

    void produced(Pipeline pipeline, PipelineEntry.Produced entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        Invariant.check(
                run.instance.flow != null, "instance %d is no workflow", run.instance.offset);
        StageRun.Result[] results = new StageRun.Result[entry.pieces().size()];
        Arrays.setAll(results, i -> result(pipeline, run, entry.ref(), i, entry.pieces().get(i)));
        run.results = results.length == 0 ? null : results;
        run.absent = (char) entry.absent();
        done(pipeline, run, entry.atMs(), entry.tookMs());
    }

    private static void done(Pipeline pipeline, StageRun run, long atMs, long tookMs) {
        StageQueue queue = pipeline.queue(run);
        queue.remove(run);
        queue.done++;
        run.state = StageRun.State.DONE;
        if (run.item < 0) {
            pipeline.instances.note(run.instance, run.ended(Note.Kind.DONE, atMs, tookMs, ""));
        }
        pipeline.advance(run.instance, atMs);
    }

    private StageRun.Result result(
            Pipeline pipeline, StageRun run, Ref ref, int index, Piece piece) {
        Instance instance = run.instance;
        Blob blob = payloads.next(piece.size());
        StageRun.Result result = new StageRun.Result();
        result.output = piece.output();
        result.kept = instance.graph.keeps(run.stage, piece.output()) ? payloads.hold(blob) : null;
        TargetPartition target = piece.target();
        if (target != null) {
            result.partition = target.partition();
            outputs.add(
                    target,
                    Objects.requireNonNull(run.spec().outputs().get(piece.output()).stream()),
                    new Output(
                            blob,
                            pipeline.name,
                            ref,
                            instance.run,
                            index,
                            instance.hops + 1,
                            null));
        }
        return result;
    }

    void failed(Pipeline pipeline, Failed entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        Invariant.check(
                run.hasAttemptsLeft(), "a retry after the last of %d attempts", run.attempts);
        pipeline.endAttempt(run, entry.atMs(), entry.tookMs(), entry.reason());
        run.state = StageRun.State.READY;
        run.dueMs = entry.dueMs();
        pipeline.queue(run).add(run);
    }

    void givenUp(Pipeline pipeline, GivenUp entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        pipeline.endAttempt(run, entry.atMs(), entry.tookMs(), entry.reason());
        pipeline.setbacks.giveUp(run, entry.atMs(), entry.reason());
        pipeline.goOn(run.instance, entry.atMs());
    }

    /** Returns the stage of an entry. It must have this state, in an instance that runs. */
    private static StageRun run(Pipeline pipeline, Ref ref, StageRun.State expected) {
        Instance instance = pipeline.instance(ref.offset());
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
                instance.phase == Phase.RUNNING,
                "instance %d has an active stage, but does not run",
                instance.offset);
        return run;
    }
}
