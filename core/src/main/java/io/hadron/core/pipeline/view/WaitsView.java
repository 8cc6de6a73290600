package io.hadron.core.pipeline.view;

import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineHeap;

/** The waits of a pipeline on one partition, for reading. */
public final class WaitsView {
    private final PartitionPipeline pipeline;

    public WaitsView(PartitionPipeline pipeline) {
        this.pipeline = pipeline;
    }

    /** Tells whether a revision that is in use waits for events. */
    public boolean listens() {
        return pipeline.waits.listens();
    }

    /** Tells whether a revision that is in use waits for a type, or is cancelled by it. */
    public boolean awaits(String type) {
        return pipeline.waits.waitsFor(type) != 0 || cancelsOn(type);
    }

    public boolean cancelsOn(String type) {
        return pipeline.waits.cancelsOn(type);
    }

    /**
     * Returns the offset from which awaited events must be scouted before the head moves on, or -1.
     */
    public long rereadFrom() {
        return pipeline.input.rereadFrom();
    }

    /** Returns the next wall time at which a wait ends, or {@link Long#MAX_VALUE}. */
    public long nextEndMs() {
        return pipeline.packing.nextTimer().first();
    }

    /** Tells whether {@code PipelineInput.EndWaits} would end a wait. */
    public boolean isDue(long wallMs, long below) {
        return nextEndMs() <= wallMs && pipeline.packing.nextTimer().offset() < below;
    }

    /** Tells whether events must wait for the last {@code PipelineInput.Identify}. */
    public boolean lacksIds() {
        return pipeline.waits.lacksIds();
    }

    /** Estimates the heap for the duplicates that the scout has marked. */
    public long markBytes() {
        return PipelineHeap.RANGE_BYTES * pipeline.input.duplicates().size();
    }
}
