package io.hadron.core.pipeline.decide;

import io.hadron.core.pipeline.state.RevisionGraph;

/**
 * The answer to an input. A client may hear of a change once the urgent entries so far are
 * committed.
 */
public sealed interface PipelineOutcome {
    /** The input has taken effect, or there was nothing to do. */
    record Accepted() implements PipelineOutcome {}

    /** A worker was added. Later inputs name it by this handle. */
    record Joined(ConnectedWorker worker) implements PipelineOutcome {}

    /** The task of a report is no longer with its worker. The stored state is unchanged. */
    record Stale() implements PipelineOutcome {}

    /** The worker holds the attempt that it named, under this token. */
    record Resumed(long token, RevisionGraph graph, int stage, boolean cancelling, long leftMs)
            implements PipelineOutcome {}

    /** The task has its definite result from this sender already. Nothing has changed. */
    record Applied(boolean rejected) implements PipelineOutcome {}

    /** An order or a worker was refused. Nothing has changed. */
    record Refused(Refusal reason) implements PipelineOutcome {}

    /**
     * An order does not fit the progress of its instance. Nothing has changed.
     *
     * @param ofRevision the newest revision differs in a stage that the instance has passed
     */
    record Unfit(String reason, boolean ofRevision) implements PipelineOutcome {
        public Unfit(String reason) {
            this(reason, false);
        }
    }

    enum Refusal {
        UNKNOWN_INSTANCE,
        UNKNOWN_STAGE,
        NOT_PARKED,
        ENDED,
        OPEN,
        TRUNCATED
    }
}
