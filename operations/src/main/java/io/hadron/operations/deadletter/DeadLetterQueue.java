package io.hadron.operations.deadletter;

import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/**
 * A group or a pipeline with a dead-letter stream.
 *
 * @param namespace of the group or pipeline
 * @param group the name of the group; empty for a pipeline
 * @param stream the dead-letter stream, as namespace/name
 * @param records the owner's letters in that stream
 * @param toRedrive those of them that no redrive has sent back
 * @param pipeline the name of the pipeline; absent for a group
 * @param upperBound both numbers may include the letters of others, since the stream is shared and
 *     was not read in full
 */
public record DeadLetterQueue(
        String namespace,
        String group,
        String stream,
        long records,
        long toRedrive,
        @Absent @Nullable String pipeline,
        @Absent boolean upperBound) {

    /** Returns the name of the group or pipeline. */
    public String owner() {
        return pipeline == null ? group : pipeline;
    }
}
