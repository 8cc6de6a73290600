package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.model.PipelineEntry;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A committed output, or the event of an instance that is given up, on its way to a stream.
 *
 * @param name of the pipeline
 * @param ref the stage that has made it
 * @param run {@link #NOTICE} for the record of an {@link InstanceNotice}
 * @param index position among the results of the task; -1 for a dead letter, or if the stage is
 *     gone
 * @param hops the number of pipelines that it and its ancestors have passed
 * @param letter null for an output
 * @param work the id of the record; null if the event of the instance has no identity
 */
public record PendingOutput(
        PayloadRef blob,
        String name,
        PipelineEntry.Ref ref,
        int run,
        int index,
        int hops,
        @Nullable Letter letter,
        @Nullable UUID work) {

    public static final int NOTICE = 0;

    /** The cause of a dead letter. */
    public record Letter(String stage, int attempts, String reason) {}

    /** Estimates the heap for the output, with a batch of its own. */
    long heapBytes() {
        return 200L
                + (work == null ? 0 : 32)
                + (letter == null ? 0 : 64 + letter.reason().length());
    }

    /** Returns an upper bound of its size in a batch, with the headers that the broker adds. */
    public int boundBytes() {
        return blob.size()
                + 64
                + name.length()
                + (work == null ? 0 : 64)
                + (letter == null ? 0 : 512 + 3 * letter.reason().length());
    }

    /** Returns the output with another position of its stage; -1 = the stage is gone. */
    PendingOutput at(int stage) {
        PipelineEntry.Ref moved =
                new PipelineEntry.Ref(ref.pipeline(), ref.offset(), Math.max(0, stage), ref.item());
        return new PendingOutput(
                blob, name, moved, run, stage < 0 ? -1 : index, hops, letter, work);
    }
}
