package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.TimelineNote;
import java.util.List;

/**
 * The constants that snapshots and rows name by their position in these lists. New ones go to the
 * end.
 */
public final class SnapshotEnums {
    public static final List<InstancePhase> PHASES =
            List.of(
                    InstancePhase.BEHIND_KEY,
                    InstancePhase.DELAYED,
                    InstancePhase.QUEUED,
                    InstancePhase.RUNNING,
                    InstancePhase.PARKED,
                    InstancePhase.DONE,
                    InstancePhase.CANCELLED,
                    InstancePhase.DEAD_LETTERED,
                    InstancePhase.WAITING,
                    InstancePhase.COMPENSATED);
    static final List<StageRun.State> STATES =
            List.of(
                    StageRun.State.READY,
                    StageRun.State.TAKEN,
                    StageRun.State.PARKED,
                    StageRun.State.DONE,
                    StageRun.State.PENDING,
                    StageRun.State.WAITING,
                    StageRun.State.FAILED,
                    StageRun.State.STOPPED,
                    StageRun.State.SLEEPING);
    static final List<TimelineNote.Kind> KINDS =
            List.of(
                    TimelineNote.Kind.DONE,
                    TimelineNote.Kind.FAILED,
                    TimelineNote.Kind.PARKED,
                    TimelineNote.Kind.RETRIED,
                    TimelineNote.Kind.CANCELLED,
                    TimelineNote.Kind.RERUN,
                    TimelineNote.Kind.DEAD_LETTERED,
                    TimelineNote.Kind.RECEIVED,
                    TimelineNote.Kind.GIVEN_UP,
                    TimelineNote.Kind.COMPENSATING,
                    TimelineNote.Kind.REVISED,
                    TimelineNote.Kind.INTERRUPTED,
                    TimelineNote.Kind.RESOLVED,
                    TimelineNote.Kind.REDRIVEN,
                    TimelineNote.Kind.POSTPONED,
                    TimelineNote.Kind.DROPPED,
                    TimelineNote.Kind.LATE_RESULT,
                    TimelineNote.Kind.ROUND,
                    TimelineNote.Kind.IGNORED);
    static final List<PartitionPipeline.Count> COUNTS =
            List.of(
                    PartitionPipeline.Count.STARTED,
                    PartitionPipeline.Count.DONE,
                    PartitionPipeline.Count.CANCELLED,
                    PartitionPipeline.Count.DEAD_LETTERED,
                    PartitionPipeline.Count.LOST,
                    PartitionPipeline.Count.COMPENSATED,
                    PartitionPipeline.Count.DUPLICATES,
                    PartitionPipeline.Count.UNCLAIMED);

    /** Snapshots without workflows have only the first counts. */
    static final int PLAIN_COUNTS = 5;

    private SnapshotEnums() {}
}
