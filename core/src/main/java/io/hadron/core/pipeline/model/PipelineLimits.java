package io.hadron.core.pipeline.model;

/** The fixed limits of pipelines. */
public final class PipelineLimits {
    /** The size of key, value and headers of an event or an output below feature level 13. */
    public static final int RECORD_BYTES = 1 << 20;

    /**
     * A stored event or output above this size is large, and is logged in {@code PayloadParts}.
     * Released versions have written none. Part of the stored format.
     */
    public static final int SMALL_BYTES = RECORD_BYTES + (16 << 10);

    /** The event and the inputs of one task. They must fit the frame that a client accepts. */
    public static final long TASK_BYTES = 250L << 20;

    /** A task above this size is huge. It is sent alone, from direct memory. */
    public static final long USUAL_TASK_BYTES = 18L << 20;

    /** The weight of a huge task within {@link #WORKER_BYTES}, so that small ones pass it. */
    public static final long HUGE_TASK_WEIGHT = 8L << 20;

    /**
     * Open instances of one pipeline on one partition. Further events wait in the stream. From
     * feature level 16 on, waiting, delayed and parked instances do not count.
     */
    public static final int OPEN_INSTANCES = 1_000_000;

    /** All open instances of one pipeline on one partition, from feature level 16 on. */
    public static final int OPEN_WITH_ROWS = 1_000_000_000;

    /** The number of pipelines that an event and its ancestors may have passed. */
    public static final int HOPS = 100;

    /**
     * A stage gets no tasks while a partition has this many bytes of outputs for one of the stage's
     * streams that are not there yet.
     */
    public static final long UNPLACED_BYTES = 16L << 20;

    /** The stored inputs of the ended instances of one pipeline on one partition. */
    public static final long HISTORY_BYTES = 256L << 20;

    /** The inputs of the tasks that one worker holds on one partition. One task may exceed it. */
    public static final long WORKER_BYTES = 32L << 20;

    /** The inputs of the tasks that answer one demand of a worker. One task may exceed it. */
    public static final long DEMAND_BYTES = 1 << 20;

    /** The records of one output of a stage, over all its items. */
    public static final int LIST_RECORDS = 1_000;

    /** The outputs that one instance of a workflow keeps for later stages, without large ones. */
    public static final long KEPT_BYTES = 16L << 20;

    /** The length at which the reason of a failure is cut. */
    public static final int REASON_LENGTH = 200;

    /** The queued instances of a workflow that one entry lets run. Part of the stored format. */
    public static final int ADMITTED = 4_096;

    /**
     * The instances that one entry wakes, and lets run, after {@link PipelineEntry.RowsBegun}. Part
     * of the stored format.
     */
    public static final int FETCHED = 1_024;

    /** This many records of lists count as one further instance there. */
    public static final int RECORDS_PER_FETCH = 4;

    /** The time in which a worker that has lost its connection resumes its tasks. */
    public static final long RESUME_MS = 2_000;

    /** After an outage a worker has at least this long to report, or to ask for more time. */
    public static final long GRACE_MS = 10_000;

    /** An instance whose handlers have delayed all its tasks by this time gives up its place. */
    public static final long SLEEP_MS = 10_000;

    /** The results of a child, which travel to its caller in one record. */
    public static final int RETURNED_BYTES = 512 << 10;

    /** The events that wait in the queue of one wait. Part of the stored format. */
    public static final int QUEUED_EVENTS = 100;

    private PipelineLimits() {}

    /** Returns what a task with inputs of this size counts towards {@link #WORKER_BYTES}. */
    public static long heldBytes(long taskBytes) {
        return taskBytes > USUAL_TASK_BYTES ? HUGE_TASK_WEIGHT : taskBytes;
    }
}
