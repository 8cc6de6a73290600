package io.hadron.core.pipeline;

import io.hadron.core.machine.Invariant;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.PipelineEntry.Completed;
import io.hadron.core.pipeline.PipelineEntry.Failed;
import io.hadron.core.pipeline.PipelineEntry.GivenUp;
import io.hadron.core.pipeline.PipelineEntry.Out;
import io.hadron.core.pipeline.PipelineEntry.Ref;
import io.hadron.core.pipeline.PipelineEntry.Taken;
import java.util.List;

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
        StageQueue queue = pipeline.queue(run);
        queue.remove(run);
        queue.done++;
        run.state = StageRun.State.DONE;
        run.results = declared == 0 ? null : addOutputs(pipeline, run, entry);
        pipeline.instances.note(
                run.instance, note(run, Note.Kind.DONE, entry.atMs(), entry.tookMs(), ""));
        pipeline.advance(run.instance, entry.atMs());
    }

    private StageRun.Result[] addOutputs(Pipeline pipeline, StageRun run, Completed entry) {
        Instance instance = run.instance;
        List<StageSpec.Output> declared = run.spec().outputs();
        StageRun.Result[] results = new StageRun.Result[declared.size()];
        for (int i = 0; i < results.length; i++) {
            Out out = entry.outputs().get(i);
            Blob blob = payloads.next(out.size());
            results[i] = new StageRun.Result();
            results[i].partition = out.target().partition();
            results[i].kept = instance.graph.keeps(run.stage, i) ? payloads.hold(blob) : null;
            outputs.add(
                    out.target(),
                    declared.get(i).stream(),
                    new Output(
                            blob,
                            pipeline.name,
                            entry.ref(),
                            instance.run,
                            i,
                            instance.hops + 1,
                            null));
        }
        return results;
    }

    void failed(Pipeline pipeline, Failed entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        Invariant.check(
                run.hasAttemptsLeft(), "a retry after the last of %d attempts", run.attempts);
        endAttempt(pipeline, run, entry.atMs(), entry.tookMs(), entry.reason());
        run.state = StageRun.State.READY;
        run.dueMs = entry.dueMs();
        pipeline.queue(run).add(run);
    }

    void givenUp(Pipeline pipeline, GivenUp entry) {
        StageRun run = run(pipeline, entry.ref(), StageRun.State.TAKEN);
        endAttempt(pipeline, run, entry.atMs(), entry.tookMs(), entry.reason());
        TargetPartition target = pipeline.deadLetter;
        ObjectName letters = pipeline.graph().spec().deadLetter();
        if (target == null || letters == null) {
            pipeline.park(run, entry.atMs(), "");
            pipeline.advance(run.instance, entry.atMs());
        } else {
            deadLetter(
                    pipeline,
                    run,
                    entry,
                    target,
                    QualifiedName.parse(pipeline.name).sibling(letters));
        }
    }

    private void deadLetter(
            Pipeline pipeline,
            StageRun run,
            GivenUp entry,
            TargetPartition target,
            QualifiedName stream) {
        Instance instance = run.instance;
        instance.runs[run.stage] = null;
        Output.Letter letter = new Output.Letter(run.spec().name(), run.attempts, entry.reason());
        outputs.add(
                target,
                stream,
                new Output(
                        instance.root,
                        pipeline.name,
                        entry.ref(),
                        instance.run,
                        -1,
                        instance.hops + 1,
                        letter));
        pipeline.instances.note(
                instance,
                new Note(
                        entry.atMs(),
                        Note.Kind.DEAD_LETTERED,
                        run.stage,
                        run.attempts,
                        0,
                        "",
                        stream.toString()));
        pipeline.end(instance, Phase.DEAD_LETTERED, Pipeline.Count.DEAD_LETTERED, entry.atMs());
    }

    private static void endAttempt(
            Pipeline pipeline, StageRun run, long atMs, long tookMs, String reason) {
        StageQueue queue = pipeline.queue(run);
        queue.remove(run);
        queue.failed++;
        pipeline.instances.note(run.instance, note(run, Note.Kind.FAILED, atMs, tookMs, reason));
    }

    private static Note note(StageRun run, Note.Kind kind, long atMs, long tookMs, String text) {
        return new Note(atMs, kind, run.stage, run.attempts, tookMs, run.worker, text);
    }

    /** Returns the stage of an entry. It must have this state, in an instance that runs. */
    private static StageRun run(Pipeline pipeline, Ref ref, StageRun.State expected) {
        Instance instance = pipeline.instance(ref.offset());
        instance.checkStage(ref.stage());
        StageRun run = instance.runs[ref.stage()];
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
