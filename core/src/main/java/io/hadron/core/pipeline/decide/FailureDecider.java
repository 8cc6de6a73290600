package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.Backoff;
import io.hadron.core.model.Postponement;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Fact;
import io.hadron.core.pipeline.model.PipelineEntry.Ref;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.StageRun;

/**
 * Decides what follows an attempt without a result: a retry, a postponement, or the stage's end.
 */
record FailureDecider(OpenLogRecord record, MachineClock clock) {
    private static final RetryChoice BACK_OFF = new RetryChoice.AfterBackOff();
    private static final RetryChoice NEVER = new RetryChoice.Never();

    /** Ends an attempt as its handler says. */
    void reported(TaskOffer offer, PipelineInput.Fail report) {
        Ref ref = offer.ref();
        StageRun run = offer.run;
        boolean spares = run.instance.graph().rules().sparesHealthyWork();
        long askedMs = 0;
        switch (report.retry()) {
            case RetryChoice.Later(long delayMs) -> {
                askedMs = delayMs;
                postpone(offer, report, Math.min(delayMs, Backoff.LONGEST.toMillis()));
            }
            case RetryChoice.Unusable(boolean passing) -> {
                if (spares) {
                    mark(ref, Fact.UNUSABLE_RESULT);
                }
                fail(
                        ref,
                        run,
                        report.tookMs(),
                        report.reason(),
                        spares && !passing ? NEVER : BACK_OFF);
            }
            case RetryChoice.After(long delayMs) -> {
                askedMs = delayMs;
                fail(ref, run, report.tookMs(), report.reason(), report.retry());
            }
            case RetryChoice.AfterBackOff _, RetryChoice.Never _ ->
                    fail(ref, run, report.tookMs(), report.reason(), report.retry());
        }
        if (spares
                && askedMs >= PipelineLimits.SLEEP_MS
                && run.isCurrent()
                && run.state() == StageRun.State.READY) {
            mark(ref, Fact.MAY_SLEEP);
        }
    }

    private void postpone(TaskOffer offer, PipelineInput.Fail report, long askedMs) {
        StageRun run = offer.run;
        long now = clock.nowMs();
        long delayMs = Postponement.delayMs(askedMs, now + 31 * run.instance.offset + run.item());
        String reason = report.reason();
        boolean sole =
                !run.is(StageRunFlag.INTERRUPTED) && (offer.lent || !run.is(StageRunFlag.LENT));
        boolean harmless = false;
        if (!run.instance.graph().rules().sparesHealthyWork()) {
            reason = Postponement.unsupported(reason);
        } else if (waitedMs(offer) >= run.spec().within().toMillis()) {
            reason = Postponement.overdue("retry.within", reason);
            harmless =
                    sole
                            && !run.is(StageRunFlag.TRIED)
                            && !run.is(StageRunFlag.REOPENED)
                            && (run.attempts() == 1 || run.is(StageRunFlag.HARMLESS));
        } else if (!run.is(StageRunFlag.REOPENED)) {
            record.decide(
                    new PipelineEntry.Postponed(
                            offer.ref(),
                            now,
                            Math.max(0, report.tookMs()),
                            TimelineNote.shorten(reason),
                            now + delayMs,
                            sole));
            return;
        }
        // A task that has only ever waited ends as definitely as a rejected one.
        boolean last = !run.hasAttemptsLeft();
        fail(
                offer.ref(),
                run,
                report.tookMs(),
                reason,
                harmless && last ? NEVER : new RetryChoice.After(delayMs));
        if (harmless && run.isCurrent() && run.state() == StageRun.State.READY) {
            mark(offer.ref(), Fact.HARMLESS);
        }
    }

    /** Returns the time that counts towards {@code retry.within}. */
    private long waitedMs(TaskOffer offer) {
        StageRun run = offer.run;
        if (!run.instance.graph().rules().hasSafeDefaults()) {
            return clock.nowMs() - run.sinceMs();
        }
        return run.is(StageRunFlag.POSTPONED)
                ? offer.worker.pool.pipeline.clock.runningMs(run.sinceMs(), clock.nowMs())
                : 0;
    }

    /**
     * Counts a failed attempt.
     *
     * @param retry a delay, the back-off, or never
     */
    void fail(Ref ref, StageRun run, long tookMs, String reason, RetryChoice retry) {
        long now = clock.nowMs();
        long took = Math.max(0, tookMs);
        String text = TimelineNote.shorten(reason);
        boolean rejects = retry instanceof RetryChoice.Never;
        // A reject says that no attempt has had an effect. A handler that has returned knows
        // better.
        if (rejects
                && run.instance.graph().rules().tracksUnknownOutcomes()
                && !run.is(StageRunFlag.HAD_EFFECT)) {
            mark(ref, Fact.REJECTED);
        }
        if (rejects || !run.hasAttemptsLeft()) {
            record.decide(new PipelineEntry.GivenUp(ref, now, took, text));
            return;
        }
        long delayMs =
                retry instanceof RetryChoice.After(long asked)
                        ? Math.min(asked, Backoff.LONGEST.toMillis())
                        : run.spec().backoff().delayAfter(run.attempts()).toMillis();
        record.decide(
                new PipelineEntry.Failed(ref, now, took, text, delayMs == 0 ? 0 : now + delayMs));
    }

    private void mark(Ref ref, Fact fact) {
        record.decideLazily(new PipelineEntry.Marked(ref, clock.nowMs(), fact));
    }
}
