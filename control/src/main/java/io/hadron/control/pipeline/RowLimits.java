package io.hadron.control.pipeline;

import io.hadron.control.shard.HeapAccount;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.state.PipelineHeap;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.text.Plural;
import io.hadron.storage.SpaceState;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows of a pipeline from filling the disk, and from filling the heap when they wake.
 * Shard thread only.
 */
record RowLimits(ObjectId id, PipelineWriter writer) {
    /** A pipeline may always take this much heap for running instances, and for marks. */
    private static final long LEAST_BYTES = 1 << 20;

    private static final int LEAST_RUNNING = 16;
    private static final int MARK_SHARE = 8;
    private static final long OVERDUE_MS = 2_000;

    /**
     * Lets no more instances run than now while the heap is full, whatever {@code maxParallel}
     * says.
     */
    void pace(PipelineView view) {
        boolean full =
                view.rows() > 0
                        && view.heldBytes() > LEAST_BYTES
                        && writer.partition.heap().isBacklogOutgrown();
        if (full != (view.mostRunning() > 0)) {
            writer.step(
                    new PipelineInput.Pace(
                            id, full ? Math.max(LEAST_RUNNING, view.counts().running()) : 0));
        }
    }

    /** Tells whether the heap has room for the marks of further duplicates. */
    boolean allowsScout(PipelineView view) {
        return view.rows() == 0
                || view.waits().markBytes()
                        <= Math.max(LEAST_BYTES, writer.partition.heap().pipelinePart(MARK_SHARE));
    }

    /** Returns why no further instance may start, with the remedy; or null. */
    @Nullable String lackOfDisk(PipelineView view) {
        if (DiskAllowance.isUsedUp(id, writer) && allowsScout(view)) {
            return "the events and outputs of the namespace's open instances take more than its"
                    + " disk quota. Raise the quota, start workers, or cancel instances";
        }
        if (view.rows() == 0 && !view.triggerIds().exceedHeap()) {
            return null;
        }
        if (writer.shard.store().health().space() == SpaceState.FULL) {
            return "the disk of node "
                    + writer.log.node()
                    + " is full. Free space"
                    + (view.rows() == 0 ? "" : ", or cancel instances");
        }
        SchemaObject.NamespaceInfo namespace =
                writer.metadata().namespace(writer.partition.place().name().namespace());
        return namespace == null
                        || namespace.maxDisk() == null
                        || isExempt(view)
                        || writer.partition.heap().namespaceRowBytes() < namespace.maxDisk().bytes()
                ? null
                : "the open instances of the namespace take as much as its disk quota of "
                        + namespace.maxDisk()
                        + ". Raise the quota, or cancel instances";
    }

    private boolean isExempt(PipelineView view) {
        // A pipeline with a few rows may send the events that end the others.
        return view.rowBytes() < HeapAccount.SMALL_BYTES
                // Below feature level 16 only the heap bounds instances, and an upgrade stops none.
                || !writer.partition.heap().rowsExceedHeap(PipelineHeap.RESIDENT_BYTES)
                // Only the head frees marks. If it waited too, no instance would ever end.
                || !allowsScout(view);
    }

    /** Returns why instances wait longer than their document says, or null. */
    @Nullable String problem(PipelineView view) {
        if (!allowsScout(view)) {
            return "awaited events and time limits wait behind repeated triggers, which fill their part of the node's heap. Raise HADRON_HEAP";
        }
        if (writer.view.awaitsOutputs(id)
                && view.waits().nextEndMs() < writer.services.clock().wallMs() - OVERDUE_MS) {
            return "time limits wait until outputs and dead letters are in their streams";
        }
        int most = view.mostRunning();
        return most > 0
                        && most <= view.counts().running()
                        && most < view.graph().spec().maxParallel()
                ? "only "
                        + Plural.of(most, "instance runs", "instances run")
                        + " at a time, because open instances fill their part of the node's heap. Start"
                        + " workers, or raise HADRON_HEAP"
                : null;
    }
}
