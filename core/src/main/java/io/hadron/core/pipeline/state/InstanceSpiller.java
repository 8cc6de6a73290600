package io.hadron.core.pipeline.state;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.rows.RowKey;
import java.util.List;

/**
 * Moves the instances of one pipeline between the heap and its rows. No rule can tell the
 * difference.
 */
record InstanceSpiller(PartitionPipeline pipeline) {
    /** What a resting instance counts at least, so that bytes also bound their number. */
    private static final long LEAST_BYTES = 512;

    /** Estimates the heap that {@link #spill} can free. */
    long looseBytes() {
        InstanceTable instances = pipeline.instances;
        return Math.max(
                        LEAST_BYTES * (instances.residentOpen() - instances.running),
                        pipeline.packing.packedBytes)
                + (pipeline.following == null ? 0 : pipeline.following.looseBytes());
    }

    /**
     * Turns resting instances of about this size into rows, and returns their size. Those of a full
     * key stay: an event changes them together, and a changed row takes three times their heap.
     */
    long spill(long mostBytes, Runnable onProgress) {
        KeyLoadSketch keys = pipeline.instances.rows.counts.keys;
        boolean listens = pipeline.waits.listens();
        long bytes = 0;
        for (PipelineInstance instance : List.copyOf(pipeline.instances.resident.values())) {
            if (bytes < mostBytes
                    && instance.phase.isResting()
                    && !(listens && keys.isFull(instance.keyHash))) {
                bytes += Math.max(LEAST_BYTES, instance.heapBytes());
                spill(instance);
                onProgress.run();
            }
        }
        if (pipeline.following != null) {
            pipeline.following.spill();
        }
        return bytes;
    }

    private void spill(PipelineInstance instance) {
        pipeline.instances.detach(instance);
        pipeline.keys.remove(instance);
        pipeline.packing.remove(instance);
        countPlainRuns(instance, -1);
        pipeline.instances.rows.put(PackedInstance.readable(instance));
    }

    /** Makes the instance of a row resident, and opens it for a change. */
    PipelineInstance fetch(long offset) {
        PipelineInstance instance = pipeline.instances.rows.take(offset);
        pipeline.instances.attach(instance);
        pipeline.keys.add(instance);
        pipeline.packing.fetched(instance);
        countPlainRuns(instance, 1);
        return instance;
    }

    private void countPlainRuns(PipelineInstance instance, int sign) {
        if (instance.flow == null) {
            for (StageRun run : instance.tasks()) {
                pipeline.queue(run).plainRuns += sign * StageQueue.plainRuns(run);
            }
        }
    }

    void fetchAll() {
        RowKey next = RowKey.of(0);
        while ((next = pipeline.instances.rows.all.ceiling(next, RowKey.END)) != null) {
            pipeline.packing.close(fetch(next.offset()));
        }
        pipeline.triggerIds.loadSpilled();
        if (pipeline.following != null) {
            pipeline.following.loadSpilled();
        }
    }

    /** Writes the part of a snapshot that stands for the rows. */
    void write(ByteWriter out) {
        out.writeNumber(pipeline.mostRunning);
        pipeline.instances.rows.write(out);
        pipeline.stages
                .values()
                .forEach(queue ->
                        PipelineLogCodec.numbers(
                                out, queue.parked, queue.uncertain, queue.awaiting));
        if (pipeline.rules.sparesHealthyWork()) {
            pipeline.stages
                    .values()
                    .forEach(queue ->
                            PipelineLogCodec.numbers(out, queue.postponed, queue.sleeping));
            pipeline.instances.rows.children.write(out);
        }
        if (pipeline.following != null) {
            pipeline.following.writeRows(out);
        }
    }

    /** Follows the resident instances, since the counts of the stages include them. */
    void read(ByteReader in) {
        pipeline.mostRunning = in.readInt();
        pipeline.instances.rows.read(in);
        for (StageQueue queue : pipeline.stages.values()) {
            queue.parked = in.readInt();
            queue.uncertain = in.readInt();
            queue.awaiting = in.readInt();
        }
        if (pipeline.rules.sparesHealthyWork()) {
            for (StageQueue queue : pipeline.stages.values()) {
                queue.postponed = in.readNumber();
                queue.sleeping = in.readInt();
            }
            pipeline.instances.rows.children.read(in);
        }
        if (pipeline.following != null) {
            pipeline.following.readRows(in);
        }
    }
}
