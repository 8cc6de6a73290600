package io.hadron.core.pipeline.decide;

import io.hadron.core.limit.LimitKey;
import io.hadron.core.limit.LimitShare;
import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.PipelineChoices;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import io.hadron.core.pipeline.copy.StateImport;
import io.hadron.core.pipeline.model.CopyEntry;
import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Reading;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.model.StageRunFlag;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.PortableRow;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.view.PayloadMove;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;

/**
 * The deciding side of the machine, for one term. It passes each input to the part that decides it.
 */
public final class PipelineLeader {
    /** The pause between two looks at work that waits for a checkpoint. */
    private static final long CROWDED_MS = 50;

    private final PipelineState state;
    private final PipelineWorkers workerTable;
    private final OpenLogRecord record;
    private final long term;
    private final int batchBytes;
    private final MachineClock clock;
    private final StartDecider intake;
    private final TaskDispatcher offers;
    private final AttemptDecider attempts;
    private final OrderDecider orders;
    private final ResumeDecider resumptions;
    private final WaitDecider waits;
    private final HistoryExpiry history;

    public PipelineLeader(
            PipelineState state,
            PipelineWorkers workerTable,
            OpenLogRecord record,
            long term,
            int batchBytes,
            long driverMs) {
        this.state = state;
        this.workerTable = workerTable;
        this.record = record;
        this.term = term;
        this.batchBytes = batchBytes;
        this.clock = new MachineClock(state.lastMs(), driverMs);
        this.intake = new StartDecider(state, record, clock);

        this.history = new HistoryExpiry(state, record, clock);
        this.attempts = new AttemptDecider(workerTable, record, clock);
        this.offers = new TaskDispatcher(state, workerTable, attempts, record, clock);
        this.resumptions = new ResumeDecider(state, workerTable, attempts, record, clock);
        this.orders = new OrderDecider(state, record, clock, attempts);
        this.waits =
                new WaitDecider(
                        state, record, clock, new EventRouter(state, record, clock, orders));
    }

    /** Logs the term, unless the partition has never had a pipeline. */
    public void takeOver(long wallAheadMs) {
        clock.wallAhead(wallAheadMs);
        if (state.isUsed()) {
            begin();
            waits.followClock();
            state.pipelines()
                    .values()
                    .forEach(
                            state.rules().attemptsOutliveWorkers()
                                    ? resumptions::inherit
                                    : attempts::failInherited);
        }
    }

    private void begin() {
        record.decide(new PipelineEntry.Begun(term, clock.nowMs(), batchBytes));
    }

    public PipelineStep step(PipelineInput input, long driverMs) {
        clock.advance(driverMs);
        PipelineStep step = PipelineStep.ACCEPTED;
        switch (input) {
            case PipelineInput.Report in -> step = attempts.report(in);
            case PipelineInput.GiveBack in -> attempts.giveBack(in.worker(), in.token());
            case PipelineInput.OfferTasks in -> {
                state.outputs.noteFull(in.full());
                step = offers.offer(in.most(), in.lists());
            }
            case PipelineInput.EndBackOffs in -> offers.endBackOffs(in.pipeline(), in.untilMs());
            case PipelineInput.TimePassed in -> {
                clock.wallAhead(in.wallAheadMs());
                waits.followClock();
                waits.endHolds();
                boolean crowded = state.spillPolicy.isCrowded();
                if (!crowded) {
                    waits.admit();
                }
                attempts.expire();
                history.expire();
                intake.wake(clock.driverToWall(driverMs), crowded);
            }
            case PipelineInput.RangeRead in -> intake.read(in, driverMs);
            case PipelineInput.RangeUndecided in ->
                    intake.pass(in.pipeline(), in.from(), in.to(), Reading.UNDECIDED);
            case PipelineInput.RangeLost in ->
                    intake.pass(in.pipeline(), in.from(), in.to(), Reading.LOST);
            case CallInput in -> step = new CallDecider(state, record, clock, orders).step(in);
            case EventRoutingInput in -> step = waits.events().step(in);
            case PipelineInput.EventRead in -> waits.read(in);
            case PipelineInput.EventScouted in -> waits.scouted(in);
            case PipelineInput.TriggerScouted in -> waits.scouted(in);
            case PipelineInput.EndWaits in -> waits.end(in);
            case PipelineInput.RereadDone in ->
                    record.decideLazily(new PipelineEntry.Reread(in.pipeline()));
            case PipelineInput.RaiseRules in -> intake.raiseRules(in.wanted(), driverMs);
            case PipelineInput.Pace in ->
                    record.decide(new PipelineEntry.Paced(in.pipeline(), in.mostRunning()));
            case PipelineInput.BatchPlaced in ->
                    record.decideLazily(new PipelineEntry.Placed(in.target(), in.baseOffset()));
            case PipelineInput.WorkerJoined in -> step = workerTable.join(in);
            case PipelineInput.WorkerDraining in -> in.worker().window = 0;
            case PipelineInput.WorkerDemands in -> {
                in.worker().demand(in);
                attempts.releaseEnded(in.worker());
            }
            case PipelineInput.WorkerLeft in -> {
                attempts.takeBackAll(in.worker(), in.lost());
                workerTable.leave(in.worker());
            }
            case PipelineInput.OrderGiven in -> {
                step = orders.order(in);
                if (in.order() == PipelineEntry.Order.REDRIVE) {
                    waits.events().redriven(state.require(in.pipeline()), in.offset());
                }
            }
            case PipelineInput.Resume in -> step = resumptions.resume(in);
            case PipelineInput.Resolve in ->
                    step = new ResolutionDecider(state, record, clock).resolve(in);
            case PipelineInput.CloseIds in -> {
                if (state.rules().spillsInstances()) {
                    record.decideLazily(new PipelineEntry.IdsClosed(in.pipeline()));
                }
            }
            case PipelineInput.ForgetIds in ->
                    record.decideLazily(new PipelineEntry.IdsForgotten(in.pipeline(), in.early()));
            case PipelineInput.Identify in -> record.decide(in.entry());
            case PipelineInput.SetPaused in -> pause(in);
            case PipelineInput.Hold in -> hold(in.pipeline(), in.lossId());
            case PipelineInput.RetainInput in -> history.retainInput(in.time());
            case PipelineInput.Define in -> define(in, driverMs);
            case PipelineInput.Restore in -> {
                intake.raiseRules(PipelineRules.DELAYS, driverMs);
                record.decide(new PipelineEntry.Restored(in.pipeline(), in.progress(), in.lost()));
            }
            case PipelineInput.Follow in ->
                    record.decide(
                            new CopyEntry.Staged(
                                    in.pipeline(),
                                    new CopyItem(CopyItem.Kind.BEGIN, 0, CopyItem.NO_BYTES)));
            case PipelineInput.Salt in -> intake.salt(in.origin());
            case PipelineInput.MergeCopy in ->
                    record.decide(new CopyEntry.Merged(in.pipeline(), in.most()));
            case PipelineInput.TakeOverCopy in -> takeOverCopy(in);
            case PipelineInput.Remove in -> step = remove(in.pipeline());
            case PipelineInput.ShortenHistory in -> shortenHistory(in.pipeline(), in.kept());
            case PipelineInput.MovePayloads in -> move(in.move(), in.bytes());
        }
        return step;
    }

    private void pause(PipelineInput.SetPaused input) {
        boolean changes = state.require(input.pipeline()).isPaused() != input.paused();
        orders.pause(input);
        if (changes && state.rules().hasSafeDefaults()) {
            record.decide(new PipelineEntry.PauseTimed(input.pipeline(), clock.nowMs()));
        }
    }

    private void hold(ObjectId id, long lossId) {
        if (state.rules().hasSafeDefaults()) {
            orders.pause(new PipelineInput.SetPaused(id, true));
            record.decide(new PipelineEntry.HoldChanged(id, clock.nowMs(), true, lossId));
        }
    }

    private void define(PipelineInput.Define input, long driverMs) {
        PipelineInfo info = input.info();
        if (!state.isNewer(info.id(), info.meta().revision())) {
            return;
        }
        if (!state.isUsed()) {
            begin();
        }
        if (info.spec().needsLoops()) {
            intake.raiseRules(PipelineRules.HANDLERS, driverMs);
        } else if (info.spec().needsOutcomes()) {
            intake.raiseRules(PipelineRules.OUTCOMES, driverMs);
        } else if (info.spec().isWorkflow()) {
            intake.raiseRules(PipelineRules.DELAYS, driverMs);
        }
        // Only the planner needs the choices, and a copy with them would need feature level 20.
        PipelineSpec spec = info.spec().withMirror(false);
        record.decide(
                new PipelineEntry.Defined(
                        info.id(),
                        info.name().toString(),
                        info.meta().revision(),
                        spec.with(
                                spec.ordering(), spec.start(), spec.stages(), PipelineChoices.NONE),
                        input.deadLetter(),
                        input.start(),
                        clock.nowMs()));
        waits.followClock();
    }

    public StateImport startImport(ObjectId id) {
        return new StateImport(state.require(id), record);
    }

    private void takeOverCopy(PipelineInput.TakeOverCopy input) {
        PartitionPipeline pipeline = state.require(input.pipeline());
        var copy = pipeline.following();
        boolean held = copy != null && copy.isSourceHeld();
        waits.followClock();
        record.decide(
                new CopyEntry.TakenOver(
                        pipeline.id,
                        clock.nowMs(),
                        PortableRow.unplaced(pipeline, state.outputs).stream()
                                .filter(row -> !row.isNotice())
                                .map(row -> row.output(pipeline))
                                .map(output ->
                                        input.places().apply(output.stream(), output.partition()))
                                .toList()));
        // The workers of these tasks belong to the other cluster, so none is awaited.
        for (StageRun run : pipeline.instances.takenRuns()) {
            if (!run.is(StageRunFlag.REOPENED)) {
                record.decide(
                        new PipelineEntry.Marked(
                                pipeline.ref(run), clock.nowMs(), PipelineEntry.Fact.INTERRUPTED));
            }
        }
        resumptions.inherit(pipeline);
        if (held) {
            hold(pipeline.id, 0);
        }
    }

    private PipelineStep remove(ObjectId id) {
        String name = state.require(id).name;
        workerTable.dismiss(id);
        attempts.dismiss(id);
        record.decide(new PipelineEntry.Removed(id));
        return PipelineStep.accepted(new PipelineEffect.DismissWorkers(id, name));
    }

    private void shortenHistory(ObjectId id, int kept) {
        if (state.rules().isAtLeast(PipelineRules.DELAYS)
                && state.require(id).instances.history().size() > kept) {
            record.decideLazily(new PipelineEntry.Forgotten(id, kept));
        }
    }

    private void move(PayloadMove move, List<ByteBuffer> bytes) {
        PartitionPipeline pipeline = state.pipelines().get(move.pipeline());
        PipelineInstance instance = pipeline == null ? null : pipeline.instances.get(move.offset());
        if (instance != null && instance.blobs().equals(move.blobs())) {
            record.decide(new PipelineEntry.Moved(move.pipeline(), move.offset()), bytes);
        }
    }

    /** Returns a time of the driver's clock. */
    public long nextDeadlineMs() {
        if (state.spillPolicy.isCrowded()) {
            return clock.toDriver(
                    Math.min(
                            clock.nowMs() + CROWDED_MS,
                            Math.min(attempts.nextDeadlineMs(), offers.nextDeadlineMs())));
        }
        long machineMs =
                waits.canAdmit()
                        ? clock.nowMs()
                        : Math.min(
                                history.nextMs(),
                                Math.min(attempts.nextDeadlineMs(), offers.nextDeadlineMs()));
        return Math.min(clock.toDriver(machineMs), clock.wallToDriver(intake.nextWakeMs()));
    }

    public SortedMap<LimitKey, LimitShare> limitShares() {
        return offers.limits.shares;
    }

    public boolean isSealed() {
        return record.bytes() == 0;
    }
}
