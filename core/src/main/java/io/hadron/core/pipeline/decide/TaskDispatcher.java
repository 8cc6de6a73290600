package io.hadron.core.pipeline.decide;

import io.hadron.core.limit.LimitKey;
import io.hadron.core.limit.LimitShare;
import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PayloadRef;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.StageQueue;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.state.WorkflowTaskInputs;
import io.hadron.core.pipeline.view.ListHeapBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the workers for the stages that are ready. An attempt counts when the worker takes the
 * task. An offer is logged only if a cancellation must know of it.
 */
final class TaskDispatcher {
    /** A task that has not been taken for this long goes to a worker that has nothing to do. */
    private static final long STEAL_MS = 2_000;

    /** A huge task takes seconds to reach its worker. */
    private static final long HUGE_STEAL_MS = 20_000;

    private static final long STEAL_CHECK_MS = 500;

    /** With a shorter time limit, a task might end before its take is confirmed. */
    private static final long SHORTEST_AHEAD_MS = 3_000;

    /** A worker passes at most this many tasks that do not suit it. */
    private static final int PASSED_TASKS = 1_000;

    final StageLimits limits = new StageLimits();
    private final PipelineState state;
    private final PipelineWorkers workerTable;
    private final MachineClock clock;
    private final OpenLogRecord record;
    private final AttemptDecider attempts;
    private ListHeapBudget lists = ListHeapBudget.ANY;

    TaskDispatcher(
            PipelineState state,
            PipelineWorkers workerTable,
            AttemptDecider attempts,
            OpenLogRecord record,
            MachineClock clock) {
        this.record = record;
        this.attempts = attempts;
        this.state = state;
        this.workerTable = workerTable;
        this.clock = clock;
    }

    /** Each stage gets an equal share of the limit. */
    PipelineStep offer(int most, ListHeapBudget room) {
        lists = room;
        long now = clock.nowMs();
        int share = Math.max(1, most / Math.max(1, workerTable.all().size()));
        List<AssignedTask> tasks = new ArrayList<>();
        boolean more = false;
        Map<LimitKey, Integer> lacking = new TreeMap<>();
        for (StageWorkers pool : workerTable.all()) {
            StageQueue queue = pool.queue();
            limits.expire(pool, now);
            if (queue != null) {
                queue.promote(now);
                LimitShare permits = limits.of(pool.pipeline, pool.stage);
                if (permits == null) {
                    steal(pool, queue, now, tasks);
                    more |= offerDue(pool, queue, share, null, tasks) == share;
                    pool.workers.forEach(worker -> worker.offersEnded(queue.due().isEmpty()));
                } else {
                    lacking.put(
                            new LimitKey(pool.pipeline.id, pool.stage),
                            offerLimited(pool, queue, permits, tasks));
                }
            }
        }
        limits.report(state, lacking, now);
        if (tasks.isEmpty()) {
            return PipelineStep.ACCEPTED;
        }
        PipelineEffect send = new PipelineEffect.SendTasks(tasks);
        return more
                ? PipelineStep.accepted(send, new PipelineEffect.OfferAgain())
                : PipelineStep.accepted(send);
    }

    /** Returns the number of further tasks that would go out if they had permits. */
    private int offerLimited(
            StageWorkers pool, StageQueue queue, LimitShare permits, List<AssignedTask> tasks) {
        List<ConnectedWorker> ready = queue.due().isEmpty() ? List.of() : StageLimits.ready(pool);
        permits.use(offerDue(pool, queue, permits.permits(), ready, tasks));
        if (permits.permits() > 0
                || queue.due().isEmpty()
                || state.outputs.holdsBack(pool.pipeline, queue.due().first().spec())) {
            return 0;
        }
        // A worker that has just got tasks will soon be ready again.
        return Math.min(queue.due().size(), ready.stream().mapToInt(ConnectedWorker::room).sum());
    }

    /**
     * Returns the number of tasks that it has added.
     *
     * @param ready the workers that may get tasks of a limited stage; null = the stage has no limit
     */
    private int offerDue(
            StageWorkers pool,
            StageQueue queue,
            int most,
            @Nullable List<ConnectedWorker> ready,
            List<AssignedTask> tasks) {
        int count = 0;
        int unserved = 0;
        ConnectedWorker worker;
        while (count < most
                && unserved < pool.workers.size()
                && !queue.due().isEmpty()
                && !state.outputs.holdsBack(pool.pipeline, queue.due().first().spec())
                && lists.admits(pool.pipeline, queue)
                && (worker = pool.next()) != null) {
            StageRun run = ready == null || ready.contains(worker) ? firstFor(worker, queue) : null;
            if (run == null) {
                unserved++;
            } else {
                queue.unqueue(run);
                AssignedTask task = offerTo(worker, run, clock.nowMs(), ready != null);
                TaskOffer offer = Objects.requireNonNull(TaskOffer.of(run));
                if (!task.confirm() && mayTakeAhead(offer)) {
                    attempts.takeAhead(offer);
                }
                tasks.add(task);
                unserved = 0;
                count++;
            }
        }
        return count;
    }

    /**
     * Tells whether a first attempt may be taken in the record that has made it ready, which saves
     * a request and a sync. The task may never reach its worker, so it must be harmless to repeat.
     */
    private boolean mayTakeAhead(TaskOffer offer) {
        StageSpec spec = offer.run.spec();
        return offer.worker.takeId != 0
                && offer.worker.takesDue
                && state.rules().takesAhead()
                && spec.maxAttempts() > 1
                && !isDoubtTracked(offer.run)
                && spec.timeout().toMillis() >= SHORTEST_AHEAD_MS
                && offer.bytes <= PipelineLimits.DEMAND_BYTES;
    }

    /** Tells whether the log must show that a worker may have begun the task. */
    private static boolean isDoubtTracked(StageRun run) {
        PipelineInstance instance = run.instance;
        return run.spec().parksUnknown()
                || instance.mayBeUndone()
                || (instance.graph().flow.cancelsItself && instance.owesOutputs(run.stage()));
    }

    private @Nullable StageRun firstFor(ConnectedWorker worker, StageQueue queue) {
        if (suits(worker, queue.due().first())) {
            return queue.due().first();
        }
        return queue.due().stream()
                .limit(PASSED_TASKS)
                .filter(run -> suits(worker, run))
                .findFirst()
                .orElse(null);
    }

    /** Suspects run apart, so that only the guilty one uses up its attempts. */
    private boolean suits(ConnectedWorker worker, StageRun run) {
        return !worker.keepsApart(run, clock.nowMs()) && keys(worker).suits(worker, run);
    }

    private TaskKeyChooser keys(ConnectedWorker worker) {
        return new TaskKeyChooser(worker.pool.pipeline, workerTable);
    }

    private AssignedTask offerTo(ConnectedWorker worker, StageRun run, long now, boolean limited) {
        PipelineInstance instance = run.instance;
        List<PayloadRef> inputs =
                instance.flow() == null ? instance.inputs(run.stage()) : new ArrayList<>();
        WorkflowTaskInputs.Detail detail =
                instance.flow() == null ? null : WorkflowTaskInputs.collect(run, inputs);
        long bytes = 0;
        for (PayloadRef input : inputs) {
            bytes += input.size();
        }
        TaskOffer offer =
                new TaskOffer(
                        workerTable.nextToken(), worker, run, now, PipelineLimits.heldBytes(bytes));
        run.setLease(offer);
        worker.hold(offer);
        worker.pool.untaken.add(offer);
        offer.limited = limited;
        boolean confirm = limited || run.attempts() > 0 || run.wasOffered() || run.mayBeAtWorker();
        boolean watched =
                state.rules().tracksUnknownOutcomes()
                        && isDoubtTracked(run)
                        && !instance.graph().flow.recovering.get(run.stage());
        confirm |= watched && worker.pulls();
        offer.unlogged = !state.rules().tracksUnknownOutcomes() || (!confirm && !watched);
        if (watched && !confirm) {
            // The entry shares the record of the start or the result that made room for the task.
            record.decide(new PipelineEntry.Marked(offer.ref(), now, PipelineEntry.Fact.LENT));
            offer.lent = true;
        }
        run.noteOffered();
        return new AssignedTask(
                worker,
                offer.token,
                instance.offset,
                instance.run(),
                run.sinceMs(),
                run.attempts() + 1,
                confirm,
                run.isSuspect(),
                instance.keyHash,
                instance.graph(),
                run.stage(),
                inputs,
                detail,
                keys(worker).fix(run, record),
                keys(worker).ofDoubt(instance, detail));
    }

    /**
     * Moves old offers from busy workers to idle ones. A worker that looks idle may be busy with
     * another partition, so a task moves on until it is taken. It visits each worker once within
     * its time limit, so that busy workers cannot pass it back and forth.
     */
    private void steal(StageWorkers pool, StageQueue queue, long now, List<AssignedTask> tasks) {
        if (pool.workers.size() < 2 || !queue.due().isEmpty()) {
            return;
        }
        List<ConnectedWorker> idle = new ArrayList<>();
        for (ConnectedWorker worker : pool.workers) {
            if (worker.held.isEmpty() && worker.hasRoom()) {
                idle.add(worker);
            }
        }
        for (TaskOffer offer : idle.isEmpty() ? List.<TaskOffer>of() : oldOffers(pool, now)) {
            boolean again = now - offer.offeredMs >= offer.run.spec().timeout().toMillis();
            List<ConnectedWorker> passed = new ArrayList<>(again ? List.of() : offer.passed);
            ConnectedWorker next =
                    idle.stream()
                            .filter(other -> !passed.contains(other) && suits(other, offer.run))
                            .findFirst()
                            .orElse(null);
            if (next != null) {
                idle.remove(next);
                pool.untaken.remove(offer);
                passed.add(offer.worker);
                tasks.add(offerTo(next, offer.run, now, false));
                Objects.requireNonNull(TaskOffer.of(offer.run)).passed = passed;
            }
        }
    }

    /** A task that has moved needs a confirmed take, so it can safely move again soon. */
    private List<TaskOffer> oldOffers(StageWorkers pool, long now) {
        List<TaskOffer> old = new ArrayList<>();
        for (TaskOffer offer : pool.untaken) {
            long age = now - offer.offeredMs;
            if (age < STEAL_CHECK_MS) {
                break;
            }
            if (offer.isLive()
                    && (age >= STEAL_MS || !offer.passed.isEmpty())
                    && (offer.bytes != PipelineLimits.HUGE_TASK_WEIGHT || age >= HUGE_STEAL_MS)
                    && !state.outputs.holdsBack(pool.pipeline, offer.run.spec())) {
                old.add(offer);
            }
        }
        return old;
    }

    void endBackOffs(ObjectId pipeline, long untilMs) {
        state.require(pipeline).stages().values().forEach(queue -> queue.promote(untilMs));
    }

    /** Returns the machine's next time at which {@link #offer} has something to do. */
    long nextDeadlineMs() {
        long next = Long.MAX_VALUE;
        for (StageWorkers pool : workerTable.all()) {
            StageQueue queue = pool.queue();
            next = Math.min(next, StageLimits.nextExpiryMs(pool));
            if (queue != null && !queue.later().isEmpty()) {
                next = Math.min(next, queue.later().first().dueMs());
            }
            if (queue != null && !queue.due().isEmpty()) {
                for (ConnectedWorker worker : pool.workers) {
                    long endMs = worker.suspectTurnEndMs();
                    next = endMs > clock.nowMs() ? Math.min(next, endMs) : next;
                }
            }
            if (queue != null && pool.workers.size() > 1 && !pool.untaken.isEmpty()) {
                next = Math.min(next, (clock.nowMs() / STEAL_CHECK_MS + 1) * STEAL_CHECK_MS);
            }
        }
        return next;
    }
}
