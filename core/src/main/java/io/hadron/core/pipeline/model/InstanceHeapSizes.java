package io.hadron.core.pipeline.model;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;

/**
 * Estimates of the heap for an instance of one revision, in bytes. They are not part of the stored
 * format.
 *
 * @param packed an instance that has passed all stages
 * @param running the runs of an unpacked instance
 * @param listRecord one record of a list, with the items and results that may follow from it
 * @param fullLists all lists of an instance, at their limit, while they arrive
 */
public record InstanceHeapSizes(int packed, int running, int listRecord, long fullLists) {
    /** The instance, its event, and its entries by offset, key and time. */
    public static final int INSTANCE = 264;

    public static final int MAIL = 120;

    /** A packed instance without any contents. */
    public static final int EMPTY_PACK = 28;

    private static final int RUN = 110;
    private static final int RECORD = 72;
    private static final int PACKED_RUN = 28;
    private static final int PACKED_RECORD = 12;
    private static final int PACKED_MAIL = 70;

    /** A small record is in the heap twice on its way from the worker to the disk. */
    private static final int REPORTED_RECORD = 600;

    public static InstanceHeapSizes of(PipelineSpec spec) {
        int packed = INSTANCE + EMPTY_PACK;
        int running = 0;
        int listRecord = RECORD;
        long lists = 0;
        for (StageSpec stage : spec.stages()) {
            int outputs = stage.outputs().size();
            packed +=
                    PACKED_RUN + PACKED_RECORD * outputs + (stage.awaitsEvent() ? PACKED_MAIL : 0);
            running += RUN + RECORD * outputs;
            listRecord += stage.each() == null ? 0 : RUN + RECORD * outputs;
            lists += stage.outputs().stream().filter(StageSpec.Output::many).count();
        }
        return new InstanceHeapSizes(
                packed,
                running,
                listRecord,
                lists * PipelineLimits.LIST_RECORDS * (listRecord + REPORTED_RECORD));
    }
}
