package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.state.StageRun.State;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets an attempt outlive its channel and its leader: a worker names it, and gets a new offer for
 * it.
 */
record ResumeDecider(
        PipelineState state,
        PipelineWorkers workerTable,
        AttemptDecider attempts,
        OpenLogRecord record,
        MachineClock clock) {

    /** Keeps the attempts that were running under the previous leader for their workers. */
    void inherit(PartitionPipeline pipeline) {
        if (pipeline.following() != null) {
            return;
        }
        ConnectedWorker nobody = new ConnectedWorker(state, new StageWorkers(pipeline, ""), "", 0);
        long now = clock.nowMs();
        for (StageRun run : pipeline.instances.takenRuns()) {
            TaskOffer offer = new TaskOffer(workerTable.nextToken(), nobody, run, now, 0);
            run.setLease(offer);
            offer.deadlineMs =
                    Math.max(
                            run.dueMs()
                                    + run.spec().timeout().toMillis()
                                    + 1_000L * run.extraSeconds(),
                            graceEndMs(run));
            // A stage that must not run twice has one attempt, so its worker gets more time to
            // return.
            long resumeByMs =
                    run.is(StageRunFlag.PULLED)
                            ? offer.deadlineMs
                            : now
                                    + (run.hasAttemptsLeft() && !run.is(StageRunFlag.AHEAD)
                                            ? PipelineLimits.RESUME_MS
                                            : PipelineLimits.GRACE_MS);
            attempts.orphan(offer, Math.min(resumeByMs, offer.deadlineMs), true);
        }
    }

    private long graceEndMs(StageRun run) {
        return clock.nowMs() + Math.min(PipelineLimits.GRACE_MS, run.spec().timeout().toMillis());
    }

    PipelineStep resume(PipelineInput.Resume input) {
        ConnectedWorker worker = input.worker();
        PartitionPipeline pipeline = state.pipelines().get(worker.pipeline());
        StageRun run =
                pipeline == null
                                || pipeline.following() != null
                                || !state.rules().attemptsOutliveWorkers()
                        ? null
                        : pipeline.readTask(input.offset(), worker.stage(), input.item());
        PipelineStep step = resume(input, run);
        if (run != null && step.outcome() instanceof PipelineOutcome.Stale) {
            noteLateResult(input, run);
        }
        return step;
    }

    /** The result is refused, but it proves an effect that no later failure may compensate. */
    private void noteLateResult(PipelineInput.Resume input, StageRun run) {
        if (input.purpose() == PipelineInput.Purpose.COMPLETION
                && state.rules().sparesHealthyWork()
                && run.number() == input.run()
                && !run.instance.phase().isEnded()
                && !run.state().isEnded()
                && !run.hasResult()
                && !run.is(StageRunFlag.HAD_EFFECT)
                && !run.is(StageRunFlag.REJECTED)) {
            record.decide(
                    new PipelineEntry.Marked(
                            input.worker().pool.pipeline.ref(run),
                            clock.nowMs(),
                            PipelineEntry.Fact.LATE_RESULT));
        }
    }

    private PipelineStep resume(PipelineInput.Resume input, @Nullable StageRun run) {
        ConnectedWorker worker = input.worker();
        if (run == null
                || run.number() != input.run()
                || (!run.hasResult() && run.sinceMs() != input.round())
                || run.is(StageRunFlag.RESOLVED)
                || input.attempt() < 1) {
            return PipelineStep.STALE;
        }
        if (run.state() == State.READY) {
            return resumeUncounted(input, run);
        }
        if (run.attempts() != input.attempt()) {
            return PipelineStep.STALE;
        }
        if (run.hasResult() || run.is(StageRunFlag.REJECTED)) {
            return PipelineStep.of(new PipelineOutcome.Applied(!run.hasResult()));
        }
        if (run.state() == State.TAKEN) {
            return move(input, Objects.requireNonNull(TaskOffer.of(run)));
        }
        return run.state() == State.PARKED
                        && run.awaitsResult()
                        && (input.purpose() == PipelineInput.Purpose.RESULT
                                || input.purpose() == PipelineInput.Purpose.COMPLETION)
                ? reopen(worker, worker.pool.pipeline.ref(run))
                : PipelineStep.STALE;
    }

    /** The log lacks the take of the attempt, or the leader has stopped waiting for its worker. */
    private PipelineStep resumeUncounted(PipelineInput.Resume input, StageRun run) {
        ConnectedWorker worker = input.worker();
        if (run.attempts() + 1 != input.attempt()
                || input.purpose() == PipelineInput.Purpose.RETURN
                || (!run.mayBeAtWorker() && (worker.pulls() || run.attempts() > 0))) {
            return PipelineStep.STALE;
        }
        worker.pool.pipeline.queue(run).unqueue(run);
        TaskOffer offer = Objects.requireNonNull(attempts.take(worker, offer(worker, run).token));
        record.hurry();
        return resumed(offer);
    }

    private PipelineStep move(PipelineInput.Resume input, TaskOffer old) {
        boolean returns = input.purpose() == PipelineInput.Purpose.RETURN;
        if (returns && (old.resumeByMs == 0 || old.run.is(StageRunFlag.REOPENED))) {
            return PipelineStep.STALE;
        }
        if (old.worker.equals(input.worker())) {
            return resumed(old);
        }
        attempts.forget(old);
        TaskOffer offer = offer(input.worker(), old.run);
        offer.unbegun = returns;
        offer.lent = old.lent;
        attempts.limit(
                offer,
                old.excused ? Math.max(old.deadlineMs, graceEndMs(old.run)) : old.deadlineMs);
        return resumed(offer);
    }

    /** A late result is the answer that a parked stage of unknown outcome waits for. */
    private PipelineStep reopen(ConnectedWorker worker, PipelineEntry.Ref ref) {
        record.decideLazily(new PipelineEntry.Reopened(ref, clock.nowMs(), ""));
        TaskOffer offer =
                offer(
                        worker,
                        Objects.requireNonNull(
                                worker.pool.pipeline.readTask(
                                        ref.offset(), worker.stage(), ref.item())));
        attempts.limit(offer, clock.nowMs() + PipelineLimits.GRACE_MS);
        return resumed(offer);
    }

    private TaskOffer offer(ConnectedWorker worker, StageRun run) {
        TaskOffer offer = new TaskOffer(workerTable.nextToken(), worker, run, clock.nowMs(), 0);
        run.setLease(offer);
        worker.add(offer);
        return offer;
    }

    private PipelineStep resumed(TaskOffer offer) {
        StageRun run = offer.run;
        return PipelineStep.of(
                new PipelineOutcome.Resumed(
                        offer.token,
                        run.instance.graph(),
                        run.stage(),
                        run.instance.cancels(run.stage()),
                        Math.max(0, offer.deadlineMs - clock.nowMs())));
    }
}
