package io.hadron.core.pipeline;

import org.jspecify.annotations.Nullable;

/**
 * A committed output, or the event of an instance that is given up, on its way to a stream.
 *
 * @param name of the pipeline
 * @param ref the stage that has made it
 * @param index position among the stage's outputs; -1 for a dead letter
 * @param hops the number of pipelines that it and its ancestors have passed
 * @param letter null for an output
 */
public record Output(
        Blob blob,
        String name,
        PipelineEntry.Ref ref,
        int run,
        int index,
        int hops,
        @Nullable Letter letter) {
    /** The cause of a dead letter. */
    public record Letter(String stage, int attempts, String reason) {}

    /** Estimates the heap for the output, with a batch of its own. */
    long heapBytes() {
        return 200L + (letter == null ? 0 : 64 + letter.reason().length());
    }

    /** Returns an upper bound of its size in a batch, with the headers that the broker adds. */
    public int boundBytes() {
        return blob.size()
                + 64
                + name.length()
                + (letter == null ? 0 : 512 + 3 * letter.reason().length());
    }
}
