package io.hadron.core.pipeline.state;

/** Estimates the heap for the open instances of a pipeline, and for its unplaced outputs. */
public record PipelineHeap(PartitionPipeline pipeline, OutputLanes outputs) {
    /** About the least heap that is reserved for a resident instance. */
    public static final long RESIDENT_BYTES = 320;

    private static final int RUN_BYTES = 90;
    public static final long RANGE_BYTES = 64;

    /** A reserve up to this size hinders no other pipeline. */
    private static final long SMALL_KEY_BYTES = 256 << 10;

    public long instanceBytes() {
        return 200 + 160L * pipeline.graph().size();
    }

    public long heldBytes() {
        long runs = 0;
        for (StageQueue queue : pipeline.stages.values()) {
            runs += queue.plainRuns;
        }
        return pipeline.instances.heapBytes
                - pipeline.instances.historyHeapBytes
                + RUN_BYTES * runs
                + (pipeline.following == null ? 0 : pipeline.following.heapBytes)
                + pipeline.notices.heapBytes()
                + outputs.heapBytes(pipeline.id);
    }

    /** After a new revision, plain instances and those of a workflow are open side by side. */
    public long openBytes() {
        InstancePacking flows = pipeline.packing;
        long plain =
                Math.max(
                        (heldBytes() - flows.openBytes) / 4 * 5,
                        instanceBytes() * (pipeline.instances.residentOpen() - flows.openCount)
                                + outputs.heapBytes(pipeline.id));
        return plain
                + keyBytes()
                + (flows.openCount + pipeline.instances.rows.size() == 0 ? 0 : flowBytes(flows));
    }

    /**
     * One event may bring all rows of its key into the heap. Where that takes a new revision, rows
     * reserve no more than resident instances, so an upgrade leaves other pipelines their room.
     */
    private long keyBytes() {
        InstanceRows rows = pipeline.instances.rows;
        KeyLoadSketch keys = rows.counts.keys;
        if (rows.size() > 0 && pipeline.waits.listens()) {
            return keys.peakBytes();
        }
        long resident = Math.max(SMALL_KEY_BYTES, RESIDENT_BYTES * rows.size());
        return Math.min(keys.largestBytes(), resident);
    }

    private long flowBytes(InstancePacking flows) {
        long packed = 0;
        long running = 0;
        for (RevisionGraph graph : pipeline.graphs.values()) {
            packed = Math.max(packed, graph.sizes.packed());
            running = Math.max(running, graph.sizes.running());
        }
        // Waiting instances get 3/5 of their final size. The remainder fits between the limit of
        // backlogs and that of the node.
        long grown = packed * flows.openCount - packed * pipeline.instances.waiting * 2 / 5;
        long mayRun = Math.min(flows.openCount, pipeline.graph().spec().maxParallel());
        return RANGE_BYTES * pipeline.input.duplicates.size()
                + Math.max(
                        flows.openBytes / 8 * 9
                                + running * Math.max(0, mayRun - pipeline.instances.running),
                        grown + flows.listBytes + running * mayRun);
    }
}
