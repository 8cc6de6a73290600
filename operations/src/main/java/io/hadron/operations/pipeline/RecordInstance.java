package io.hadron.operations.pipeline;

import io.hadron.operations.OneOf;

/** What one pipeline has made of a record. */
public sealed interface RecordInstance permits InstanceRow, RecordInstance.None {
    /**
     * The record is not read yet, has started no instance, or its instance is no longer kept.
     *
     * @param pipeline as namespace/name
     * @param state always NONE
     */
    record None(String pipeline, @OneOf("NONE") String state) implements RecordInstance {}
}
