package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Reading;
import io.hadron.core.pipeline.model.PipelineEntry.Started;
import io.hadron.core.pipeline.model.PipelineEntry.Unmatched;
import io.hadron.core.pipeline.model.PipelineEntry.Upgraded;
import io.hadron.core.pipeline.model.PipelineEntry.Woken;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.state.IdempotencyKeyForms;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineState;
import java.util.List;

/** Decides the entries for the events of the input, and for the ends of their delays. */
record StartDecider(PipelineState state, OpenLogRecord record, MachineClock clock) {

    /** The new position and the events are one entry, so a crash repeats or skips no event. */
    void read(PipelineInput.RangeRead range, long driverMs) {
        if (range.events().isEmpty()) {
            pass(range.pipeline(), range.from(), range.to(), Reading.READ);
        } else {
            // An event whose delay is over keeps its place among the events of its key.
            List<InputEvent> events =
                    state.rules().delayedEventsFreeTheirKey()
                            ? range.events().stream()
                                    .map(event -> event.at(driverMs))
                                    .map(state::storable)
                                    .toList()
                            : range.events();
            record.decide(
                    new Started(
                            range.pipeline(),
                            clock.nowMs(),
                            range.from(),
                            range.to(),
                            Reading.READ,
                            events),
                    range.bytes());
        }
        if (state.rules().isAtLeast(PipelineRules.DELAYS) && range.unmatched() > 0) {
            record.decideLazily(new Unmatched(range.pipeline(), range.unmatched()));
        }
    }

    /** Passes offsets that start no instance. */
    void pass(ObjectId pipeline, long from, long to, Reading reading) {
        record.decideLazily(new Started(pipeline, clock.nowMs(), from, to, reading, List.of()));
    }

    /** Begins each generation of rules up to this one, unless the partition has no pipelines. */
    void raiseRules(PipelineRules wanted, long driverMs) {
        while (state.isUsed() && !state.rules().isAtLeast(wanted)) {
            record.decide(
                    switch (state.rules()) {
                        case FIRST -> new Upgraded(driverMs, clock.nowMs());
                        case DELAYS -> new PipelineEntry.Safeguarded();
                        case OUTCOMES -> new PipelineEntry.RowsBegun();
                        case ROWS -> new PipelineEntry.HandlerRulesBegun();
                        case HANDLERS, SAFE_DEFAULTS ->
                                new PipelineEntry.SafeDefaultsBegun(clock.nowMs());
                    });
        }
    }

    void salt(long origin) {
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            if (pipeline.following() == null && pipeline.keyForms.salt() == 0) {
                record.decideLazily(IdempotencyKeyForms.salted(pipeline.id, origin));
            }
        }
    }

    void wake(long wallMs, boolean crowded) {
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            if (!crowded && pipeline.nextWakeMs() <= wallMs) {
                record.decide(new Woken(pipeline.id, wallMs, clock.nowMs()));
            }
            pipeline.noteWaking(wallMs);
        }
    }

    /** Returns the wall time at which the next delay ends, or {@link Long#MAX_VALUE}. */
    long nextWakeMs() {
        long next = Long.MAX_VALUE;
        for (PartitionPipeline pipeline : state.pipelines().values()) {
            next = Math.min(next, pipeline.nextWakeMs());
        }
        return next;
    }
}
