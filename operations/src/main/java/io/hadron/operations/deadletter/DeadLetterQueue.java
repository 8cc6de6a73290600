package io.hadron.operations.deadletter;

import io.hadron.operations.Absent;
import org.jspecify.annotations.Nullable;

/**
 * A group or a pipeline with a dead-letter stream.
 *
 * @param namespace of the group or pipeline
 * @param group the name of the group; empty for a pipeline
 * @param stream the dead-letter stream, as namespace/name
 * @param records in that stream, including the letters of other owners that share it
 * @param toRedrive records of that stream that no redrive of this owner has finished
 * @param pipeline the name of the pipeline; absent for a group
 */
public record DeadLetterQueue(
        String namespace,
        String group,
        String stream,
        long records,
        long toRedrive,
        @Absent @Nullable String pipeline) {

    /** Returns the name of the group or pipeline. */
    public String owner() {
        return pipeline == null ? group : pipeline;
    }
}
