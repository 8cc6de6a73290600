package io.hadron.core.pipeline.view;

import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.StageQueue;
import io.hadron.core.pipeline.state.StageRun;

/**
 * The heap that one pipeline on one partition has for lists.
 *
 * @param freeBytes its part of the heap that open instances leave
 * @param leastBytes its lists may always take this much, since a full heap empties only if
 *     instances go on
 * @param reserve an instance that holds a list may make a further one, beyond both sizes
 */
public record ListHeapBudget(long freeBytes, long leastBytes, boolean reserve) {
    public static final ListHeapBudget ANY = new ListHeapBudget(Long.MAX_VALUE, 0, true);

    /** Tells whether the first due task of a queue may go out. Each task may return a full list. */
    public boolean admits(PartitionPipeline pipeline, StageQueue queue) {
        StageRun run = queue.due().first();
        PipelineInstance instance = run.instance;
        if (instance.flow() == null || !instance.graph().flow.node(run.stage()).makesList()) {
            return true;
        }
        long promised = queue.inFlight() * instance.graph().sizes.fullLists();
        return promised < Math.max(freeBytes, leastBytes - pipeline.packing.listBytes())
                || (promised == 0 && reserve && instance.flow().listBytes() > 0);
    }
}
