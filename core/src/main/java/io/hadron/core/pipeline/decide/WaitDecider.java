package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.view.WaitsView;
import java.util.List;

/** Decides the entries for awaited events, and for the time limits of waits. */
record WaitDecider(
        PipelineState state, OpenLogRecord record, MachineClock clock, EventRouter events) {
    /** Lists of this size count as one further instance that a step brings into the heap. */
    private static final int LIST_BYTES_PER_INSTANCE = 1 << 10;

    /**
     * Logs the distance to the wall clock when it has changed, since waits and sleeps compute their
     * ends from it.
     */
    void followClock() {
        if (state.hasWorkflows() || state.rules().sparesHealthyWork()) {
            long aheadMs = wallMs() - clock.nowMs();
            for (PartitionPipeline pipeline : state.pipelines().values()) {
                if (pipeline.waits.wallAheadMs() != aheadMs) {
                    record.decideLazily(new PipelineEntry.ClockSet(pipeline.id, aheadMs));
                }
            }
        }
    }

    /** Ends the holds of resumed pipelines. The order itself may not know the wall clock yet. */
    void endHolds() {
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            if (pipeline.clock.isHeld() && !pipeline.isPaused()) {
                record.decide(new PipelineEntry.HoldChanged(pipeline.id, clock.nowMs(), false));
            }
        }
    }

    boolean canAdmit() {
        if (state.hasWorkflows() || state.rules().spillsInstances()) {
            for (PartitionPipeline pipeline : state.pipelines().values()) {
                if (admits(pipeline)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean admits(PartitionPipeline pipeline) {
        return pipeline.admission.canAdmit() && !state.spillPolicy.awaitsOutputs(pipeline);
    }

    void admit() {
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            if (admits(pipeline)) {
                record.decide(new PipelineEntry.Admitted(pipeline.id, clock.nowMs()));
            }
        }
    }

    private long wallMs() {
        return clock.toWall(clock.nowMs());
    }

    void read(PipelineInput.EventRead read) {
        long offset = read.event().offset();
        // A scouted event may have gone to an instance that has ended since.
        if (!deliver(read, offset) && offset >= state.require(read.pipeline()).input.receivedTo()) {
            record.decideLazily(new PipelineEntry.Unclaimed(read.pipeline()));
        }
    }

    void scouted(PipelineInput.EventScouted input) {
        boolean _ = deliver(input.read(), Math.min(input.below(), input.read().event().offset()));
    }

    /**
     * A later event may end the instance of the key. The duplicate would then start, and get that
     * event too.
     */
    void scouted(PipelineInput.TriggerScouted input) {
        PartitionPipeline pipeline = state.require(input.pipeline());
        InputEvent event = input.event();
        boolean cancels = !pipeline.graph().spec().events().cancelOn().isEmpty();
        if (pipeline.graph().spec().unique()
                && pipeline.input.canMark(event.offset(), pipeline.instances.open())
                && !pipeline.keys
                        .find(
                                event.keyHash(),
                                event.keyCheck(),
                                wants -> cancels || wants != 0,
                                1,
                                _ -> true)
                        .isEmpty()) {
            record.decideLazily(new PipelineEntry.Doubled(pipeline.id, event.offset()));
        }
    }

    private boolean deliver(PipelineInput.EventRead read, long below) {
        if (state.rules().routesEvents()) {
            return events.deliver(read, below);
        }
        PipelineEntry.Received entry =
                new PipelineEntry.Received(
                        read.pipeline(),
                        clock.nowMs(),
                        state.storable(read.event().at(wallMs())),
                        read.type(),
                        below);
        boolean wanted = !state.require(read.pipeline()).waits.receivers(entry, 1).isEmpty();
        if (wanted) {
            record.decide(entry, List.of(read.bytes()));
        }
        return wanted;
    }

    void end(PipelineInput.EndWaits input) {
        PartitionPipeline pipeline = state.require(input.pipeline());
        WaitsView waits = new WaitsView(pipeline);
        for (int left = input.most();
                left > 0 && waits.isDue(input.dueMs(), input.below());
                left--) {
            PipelineInstance next =
                    pipeline.instances.require(pipeline.packing.nextTimer().offset());
            left -=
                    state.rules().spillsInstances()
                            ? next.requireFlow().listBytes() / LIST_BYTES_PER_INSTANCE
                            : 0;
            if (pipeline.waits.hasMissedCancellation(next) || !events.cancelIfDue(pipeline, next)) {
                record.decide(
                        new PipelineEntry.TimedOut(
                                input.pipeline(), next.offset, input.dueMs(), clock.nowMs()));
            }
        }
    }
}
