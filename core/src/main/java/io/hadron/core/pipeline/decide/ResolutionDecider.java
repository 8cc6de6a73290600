package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Ref;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PackedInstance;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.state.StageRun.State;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Ends a parked task with the result that an operator has looked up. */
record ResolutionDecider(PipelineState state, OpenLogRecord record, MachineClock clock) {
    PipelineStep resolve(PipelineInput.Resolve input) {
        PartitionPipeline pipeline = state.require(input.pipeline());
        PipelineInstance instance = pipeline.instances.get(input.offset());
        if (instance == null) {
            return PipelineStep.refused(PipelineOutcome.Refusal.UNKNOWN_INSTANCE);
        }
        int stage = instance.graph().spec().stageIndex(input.stage());
        if (stage < 0 || instance.isTruncated()) {
            return PipelineStep.refused(
                    stage < 0
                            ? PipelineOutcome.Refusal.UNKNOWN_STAGE
                            : PipelineOutcome.Refusal.TRUNCATED);
        }
        StageRun run = pipeline.readTask(input.offset(), input.stage(), input.item());
        boolean rejects = input.result() instanceof DefiniteTaskResult.Rejected;
        boolean endsLoop =
                run != null && run.is(StageRunFlag.AT_MAX) && endsLoop(run, input.result());
        if (run != null
                && !endsLoop
                && run.is(StageRunFlag.RESOLVED)
                && run.is(StageRunFlag.REJECTED) == rejects) {
            return PipelineStep.of(new PipelineOutcome.Applied(rejects));
        }
        StageRun atMax = PackedInstance.readable(instance).atMax(stage);
        String misfit =
                atMax != null && !endsLoop
                        ? misfitAtMax(atMax, stage)
                        : misfit(instance, stage, input.item(), run);
        if (misfit != null) {
            return PipelineStep.of(
                    new PipelineOutcome.Unfit("the stage " + input.stage() + " " + misfit));
        }
        Ref ref = new Ref(pipeline.id, instance.offset, stage, input.item());
        long now = clock.nowMs();
        record.decide(new PipelineEntry.Reopened(ref, now, input.who()));
        switch (input.result()) {
            case DefiniteTaskResult.Rejected(String reason) -> {
                record.decide(new PipelineEntry.Marked(ref, now, PipelineEntry.Fact.REJECTED));
                record.decide(new PipelineEntry.GivenUp(ref, now, 0, TimelineNote.shorten(reason)));
            }
            case DefiniteTaskResult.Done done ->
                    record.decide(
                            instance.flow() != null
                                    ? new PipelineEntry.Produced(
                                            ref, now, 0, done.absent(), done.pieces())
                                    : new PipelineEntry.Completed(ref, now, 0, outs(done)),
                            done.bytes());
        }
        return PipelineStep.ACCEPTED;
    }

    private static List<PipelineEntry.Out> outs(DefiniteTaskResult.Done done) {
        return done.pieces().stream()
                .map(piece ->
                        new PipelineEntry.Out(Objects.requireNonNull(piece.target()), piece.size()))
                .toList();
    }

    private static boolean endsLoop(StageRun last, DefiniteTaskResult result) {
        return result instanceof DefiniteTaskResult.Done done
                && (done.absent() & (1 << last.spec().outputIndex(again(last)))) != 0;
    }

    private static String again(StageRun last) {
        return Objects.requireNonNull(last.spec().repeat()).with();
    }

    private static String misfitAtMax(StageRun last, int stage) {
        return (last.stage() == stage ? "has its result" : "has ended")
                + ", and its loop has reached its max. To end the loop, resolve "
                + last.spec().name()
                + " as done, without the output "
                + again(last)
                + ". A retry allows more rounds";
    }

    private static @Nullable String misfit(
            PipelineInstance instance, int stage, int item, @Nullable StageRun run) {
        if (instance.graph().stage(stage).await() != null) {
            return "is a wait; send its event, and retry it if it is parked";
        }
        if ((instance.graph().stage(stage).each() != null) != (item >= 0)) {
            return item < 0 ? "has a task for each item; name one by its index" : "has no items";
        }
        if (run == null || run.state() != State.PARKED) {
            return item < 0 ? "is not parked" : "has no parked item " + item;
        }
        return instance.before() >= 0 || (instance.timeMs() > 0 && !run.instance.hasSleepingTask())
                ? "has not had its turn yet; retry it"
                : null;
    }
}
