package io.hadron.operations.pipeline;

import java.util.List;

/** The instances that an operation changes. */
public sealed interface InstanceChoice {
    /** Instances by their ids, each {@code PARTITION/OFFSET}. */
    record Named(List<String> ids) implements InstanceChoice {
        public Named {
            ids = List.copyOf(ids);
        }
    }

    /** All instances that are parked at a stage; empty = at any stage. */
    record Parked(String stage) implements InstanceChoice {}
}
