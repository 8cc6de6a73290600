package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.pipeline.model.Mark;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.OpenRecord;
import io.hadron.core.pipeline.state.Pipeline;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.state.StageRun.State;
import java.util.Objects;

/**
 * Lets an attempt outlive its channel and its leader: a worker names it, and gets a new offer for
 * it.
 */
record Resumptions(
        PipelineState state,
        Crews crews,
        Attempts attempts,
        OpenRecord record,
        MachineClock clock) {

    /** Keeps the attempts that were running under the previous leader for their workers. */
    void inherit(Pipeline pipeline) {
        if (pipeline.following() != null) {
            return;
        }
        Worker nobody = new Worker(state, new Crew(pipeline, ""), "", 0);
        long now = clock.nowMs();
        for (StageRun run : pipeline.instances.takenRuns()) {
            Offer offer = new Offer(crews.nextToken(), nobody, run, now, 0);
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
                    run.is(Mark.PULLED)
                            ? offer.deadlineMs
                            : now
                                    + (run.hasAttemptsLeft()
                                            ? PipelineLimits.RESUME_MS
                                            : PipelineLimits.GRACE_MS);
            attempts.orphan(offer, Math.min(resumeByMs, offer.deadlineMs), true);
        }
    }

    private long graceEndMs(StageRun run) {
        return clock.nowMs() + Math.min(PipelineLimits.GRACE_MS, run.spec().timeout().toMillis());
    }

    PipelineStep resume(PipelineInput.Resume input) {
        Worker worker = input.worker();
        Pipeline pipeline = state.pipelines().get(worker.pipeline());
        StageRun run =
                pipeline == null
                                || pipeline.following() != null
                                || !state.rules().attemptsOutliveWorkers()
                        ? null
                        : pipeline.readTask(input.offset(), worker.stage(), input.item());
        if (run == null
                || run.number() != input.run()
                || (run.state() != State.DONE && run.sinceMs() != input.round())
                || run.is(Mark.RESOLVED)
                || input.attempt() < 1) {
            return PipelineStep.STALE;
        }
        if (run.state() == State.READY) {
            return resumeUncounted(input, run);
        }
        if (run.attempts() != input.attempt()) {
            return PipelineStep.STALE;
        }
        if (run.state() == State.DONE || run.is(Mark.REJECTED)) {
            return PipelineStep.of(new PipelineOutcome.Applied(run.state() != State.DONE));
        }
        if (run.state() == State.TAKEN) {
            return move(input, Objects.requireNonNull(Offer.of(run)));
        }
        return run.state() == State.PARKED
                        && run.awaitsResult()
                        && input.purpose() == PipelineInput.Purpose.RESULT
                ? reopen(worker, worker.crew.pipeline.ref(run))
                : PipelineStep.STALE;
    }

    /** The log lacks the take of the attempt, or the leader has stopped waiting for its worker. */
    private PipelineStep resumeUncounted(PipelineInput.Resume input, StageRun run) {
        Worker worker = input.worker();
        if (run.attempts() + 1 != input.attempt()
                || input.purpose() == PipelineInput.Purpose.RETURN
                || (!run.mayBeAtWorker() && (worker.pulls() || run.attempts() > 0))) {
            return PipelineStep.STALE;
        }
        worker.crew.pipeline.queue(run).unqueue(run);
        Offer offer = Objects.requireNonNull(attempts.take(worker, offer(worker, run).token));
        record.hurry();
        return resumed(offer);
    }

    private PipelineStep move(PipelineInput.Resume input, Offer old) {
        boolean returns = input.purpose() == PipelineInput.Purpose.RETURN;
        if (returns && (old.resumeByMs == 0 || old.run.is(Mark.REOPENED))) {
            return PipelineStep.STALE;
        }
        if (old.worker.equals(input.worker())) {
            return resumed(old);
        }
        attempts.forget(old);
        Offer offer = offer(input.worker(), old.run);
        offer.unbegun = returns;
        attempts.limit(
                offer,
                old.excused ? Math.max(old.deadlineMs, graceEndMs(old.run)) : old.deadlineMs);
        return resumed(offer);
    }

    /** A late result is the answer that a parked stage of unknown outcome waits for. */
    private PipelineStep reopen(Worker worker, PipelineEntry.Ref ref) {
        record.decideLazily(new PipelineEntry.Reopened(ref, clock.nowMs(), ""));
        Offer offer =
                offer(
                        worker,
                        Objects.requireNonNull(
                                worker.crew.pipeline.readTask(
                                        ref.offset(), worker.stage(), ref.item())));
        attempts.limit(offer, clock.nowMs() + PipelineLimits.GRACE_MS);
        return resumed(offer);
    }

    private Offer offer(Worker worker, StageRun run) {
        Offer offer = new Offer(crews.nextToken(), worker, run, clock.nowMs(), 0);
        run.setLease(offer);
        worker.held.put(offer.token, offer);
        return offer;
    }

    private PipelineStep resumed(Offer offer) {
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
