package io.hadron.core.pipeline.model;

import io.hadron.core.model.FeatureLevel;
import java.util.List;

/**
 * The generations of the rules by which entries are decided and applied. An entry of the log begins
 * each generation, so a replay follows the rules that the leader had. They only rise, one at a
 * time.
 */
public enum PipelineRules {
    FIRST(0),

    /** Feature level 7. Begins with {@link PipelineEntry.Upgraded}. */
    DELAYS(FeatureLevel.PIPELINE_DELAYS),

    /** Feature level 13. Begins with {@link PipelineEntry.Safeguarded}. */
    OUTCOMES(FeatureLevel.OUTCOMES),

    /** Feature level 16. Begins with {@link PipelineEntry.RowsBegun}. */
    ROWS(FeatureLevel.JOURNAL),
    /** Feature level 19. Begins with {@link PipelineEntry.HandlerRulesBegun}. */
    HANDLERS(FeatureLevel.HANDLERS),

    /** Feature level 20. Begins with {@link PipelineEntry.SafeDefaultsBegun}. */
    SAFE_DEFAULTS(FeatureLevel.SAFE_DEFAULTS);

    private static final List<PipelineRules> ALL = List.of(values());

    private final int level;

    PipelineRules(int level) {
        this.level = level;
    }

    /** Returns the newest generation that a feature level allows. */
    public static PipelineRules at(int featureLevel) {
        int newest = ALL.size() - 1;
        while (ALL.get(newest).level > featureLevel) {
            newest--;
        }
        return ALL.get(newest);
    }

    /** Tells whether the entries and snapshot parts of a generation may be written. */
    public boolean isAtLeast(PipelineRules generation) {
        return compareTo(generation) >= 0;
    }

    /** A delayed event joins the line of its key only when its delay ends. */
    public boolean delayedEventsFreeTheirKey() {
        return isAtLeast(DELAYS);
    }

    /** An attempt goes on when its connection or its leader is lost, and the worker resumes it. */
    public boolean attemptsOutliveWorkers() {
        return isAtLeast(OUTCOMES);
    }

    /** A task without a result may have had its effect, so it is compensated or parked. */
    public boolean tracksUnknownOutcomes() {
        return isAtLeast(OUTCOMES);
    }

    /** Awaited events have ids, may come early, and may come from other partitions. */
    public boolean routesEvents() {
        return isAtLeast(OUTCOMES);
    }

    /** An instance keeps small outputs that go to no stream, for operators. */
    public boolean keepsUnpublishedOutputs() {
        return isAtLeast(OUTCOMES);
    }

    /**
     * Resting instances may be rows on disk, so one entry changes only a limited number of them.
     */
    public boolean spillsInstances() {
        return isAtLeast(ROWS);
    }

    /** A leader may take a task for a worker that pulls. */
    public boolean takesAhead() {
        return isAtLeast(HANDLERS);
    }

    /** A postponed task uses no attempt, and a handler that has returned is never compensated. */
    public boolean sparesHealthyWork() {
        return isAtLeast(HANDLERS);
    }

    /**
     * Unless the document says otherwise, nothing acts on an unknown outcome, a repeated trigger
     * starts nothing, and the history follows the input's retention.
     */
    public boolean hasSafeDefaults() {
        return isAtLeast(SAFE_DEFAULTS);
    }

    /** A child whose compensation lacks {@code undoes} leaves no safe keys for a further one. */
    public boolean guessesNoUndoing() {
        return isAtLeast(SAFE_DEFAULTS);
    }
}
