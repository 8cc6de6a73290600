package io.hadron.core.pipeline.decide;

import java.util.List;

/**
 * The result of a step. Its entries are applied already, and wait in the {@code OpenLogRecord},
 * since the state names payloads by their place in that record.
 */
public record PipelineStep(PipelineOutcome outcome, List<PipelineEffect> effects) {
    static final PipelineStep ACCEPTED = of(new PipelineOutcome.Accepted());
    static final PipelineStep STALE = of(new PipelineOutcome.Stale());

    public PipelineStep {
        effects = List.copyOf(effects);
    }

    static PipelineStep of(PipelineOutcome outcome) {
        return new PipelineStep(outcome, List.of());
    }

    static PipelineStep refused(PipelineOutcome.Refusal reason) {
        return of(new PipelineOutcome.Refused(reason));
    }

    static PipelineStep accepted(PipelineEffect... effects) {
        return new PipelineStep(ACCEPTED.outcome, List.of(effects));
    }
}
