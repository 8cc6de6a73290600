package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.Note;
import io.hadron.core.pipeline.model.Phase;
import java.util.List;

/**
 * The constants that snapshots and rows name by their position in these lists. New ones go to the
 * end.
 */
public final class Stored {
    public static final List<Phase> PHASES =
            List.of(
                    Phase.BEHIND_KEY,
                    Phase.DELAYED,
                    Phase.QUEUED,
                    Phase.RUNNING,
                    Phase.PARKED,
                    Phase.DONE,
                    Phase.CANCELLED,
                    Phase.DEAD_LETTERED,
                    Phase.WAITING,
                    Phase.COMPENSATED);
    static final List<StageRun.State> STATES =
            List.of(
                    StageRun.State.READY,
                    StageRun.State.TAKEN,
                    StageRun.State.PARKED,
                    StageRun.State.DONE,
                    StageRun.State.PENDING,
                    StageRun.State.WAITING,
                    StageRun.State.FAILED,
                    StageRun.State.STOPPED);
    static final List<Note.Kind> KINDS =
            List.of(
                    Note.Kind.DONE,
                    Note.Kind.FAILED,
                    Note.Kind.PARKED,
                    Note.Kind.RETRIED,
                    Note.Kind.CANCELLED,
                    Note.Kind.RERUN,
                    Note.Kind.DEAD_LETTERED,
                    Note.Kind.RECEIVED,
                    Note.Kind.GIVEN_UP,
                    Note.Kind.COMPENSATING,
                    Note.Kind.REVISED,
                    Note.Kind.INTERRUPTED,
                    Note.Kind.RESOLVED,
                    Note.Kind.REDRIVEN);
    static final List<Pipeline.Count> COUNTS =
            List.of(
                    Pipeline.Count.STARTED,
                    Pipeline.Count.DONE,
                    Pipeline.Count.CANCELLED,
                    Pipeline.Count.DEAD_LETTERED,
                    Pipeline.Count.LOST,
                    Pipeline.Count.COMPENSATED,
                    Pipeline.Count.DUPLICATES,
                    Pipeline.Count.UNCLAIMED);

    /** Snapshots without workflows have only the first counts. */
    static final int PLAIN_COUNTS = 5;

    private Stored() {}
}
