package io.hadron.core.cluster.planner;

import io.hadron.core.model.StageSpec;
import org.jspecify.annotations.Nullable;

/**
 * Finds the edits of a stage's outputs after which one worker cannot serve both revisions blindly.
 */
final class OutputChanges {
    private OutputChanges() {}

    /**
     * Returns how a worker of the next revision fails an open instance, or null. A further output
     * is dropped for such an instance.
     */
    static @Nullable String misfit(StageSpec now, StageSpec next) {
        return !now.hasWorker() || !next.hasWorker() ? null : lack(now, next);
    }

    /** Returns how a worker of the present revision fails a new instance, or null. */
    static @Nullable String misfitOfOldWorkers(StageSpec now, StageSpec next) {
        if (!now.hasWorker() || !next.hasWorker()) {
            return null;
        }
        for (StageSpec.Output output : now.outputs()) {
            if (next.outputIndex(output.name()) < 0) {
                return "still returns the output " + output.name();
            }
        }
        return lack(next, now);
    }

    private static @Nullable String lack(StageSpec instance, StageSpec worker) {
        for (StageSpec.Output wanted : instance.outputs()) {
            int position = worker.outputIndex(wanted.name());
            StageSpec.Output given = position < 0 ? null : worker.outputs().get(position);
            if (!wanted.optional() && (given == null || given.optional())) {
                return "leaves out the output " + wanted.name();
            }
            if (given != null && given.many() != wanted.many()) {
                return "returns "
                        + wanted.name()
                        + (given.many() ? " as a list" : " as one record");
            }
        }
        return null;
    }
}
