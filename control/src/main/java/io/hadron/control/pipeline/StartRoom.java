package io.hadron.control.pipeline;

import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.view.PipelineView;
import org.jspecify.annotations.Nullable;

/**
 * Tells how many instances of one pipeline may start, by {@code maxParallel}, heap and disk, and
 * why work waits. Shard thread only.
 */
record StartRoom(ObjectId id, PipelineWriter writer, RowLimits rows) {
    private static final long LONG_BACK_OFF_MS = 2_000;

    /** Returns why events or tasks wait, or null. */
    @Nullable String problem(PipelineView view) {
        if (holdsLists(view)) {
            return "stages that return lists get no tasks, because open instances fill their part of the node's heap. Start the workers of later stages, cancel instances, or raise HADRON_HEAP";
        }
        String unserved = view.unservedStage();
        if (unserved != null) {
            return "tasks of the stage "
                    + unserved
                    + " wait, because its workers are too old to keep their idempotency keys. Start a worker with a client of this version";
        }
        String lack = isHeld(view) ? rows.lackOfDisk(view) : null;
        String problem = rows.problem(view);
        if (lack != null) {
            return "events wait in the stream, because "
                    + lack
                    + (problem == null ? "" : ". Also, " + problem);
        }
        if (problem != null) {
            return problem;
        }
        String resting = writer.view.stageThatBacksOff(id, writer.nowMs() + LONG_BACK_OFF_MS);
        if (resting != null
                && !view.isPaused()
                && (view.head() < writer.partition.log().committedEnd() || view.hasQueued())) {
            return "events wait, because all places of maxParallel are held by tasks in back-off, such as those of the stage "
                    + resting
                    + ". Mend the cause of their failures, let the handler answer 'later' with 10s or more, or raise maxParallel";
        }
        return isHeld(view)
                ? "events wait in the stream, because open instances fill their part of the node's heap."
                        + remedy(view)
                : null;
    }

    private static String remedy(PipelineView view) {
        return view.flowCounts().waiting() > view.counts().open() / 2
                ? " Most of them are waiting, and still get their events. Raise HADRON_HEAP"
                : " Start workers, retry or cancel parked instances, or raise HADRON_HEAP";
    }

    /**
     * Returns how many events may start now. A pipeline without open instances may always start
     * one.
     */
    int of(PipelineView view) {
        if (view.isHeldByOutputs() || rows.lackOfDisk(view) != null) {
            return 0;
        }
        long own = view.openBytes();
        long fit = writer.partition.heap().backlogRoom(own) / view.instanceBytes();
        return (int) Math.min(view.room(), own == 0 ? Math.max(1, fit) : fit);
    }

    private boolean isHeld(PipelineView view) {
        return view.room() > 0
                && !view.isHeldByOutputs() // the sender of outputs names the cause
                && of(view) == 0
                && (view.head() < writer.partition.log().committedEnd()
                        || !view.undecided().isEmpty());
    }

    /** Tells whether stages that return lists wait for heap. */
    boolean holdsLists(PipelineView view) {
        return view.holdsLists() && view.lacks(writer.partition.heap().listRoom());
    }
}
