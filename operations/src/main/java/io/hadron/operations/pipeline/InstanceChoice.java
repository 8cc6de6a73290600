package io.hadron.operations.pipeline;

import java.util.List;
import org.jspecify.annotations.Nullable;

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

    /** The parked instances with exactly this reason, at a stage; empty = at any stage. */
    record ParkedFor(String stage, String reason) implements InstanceChoice {}

    /** Chooses parked instances; a null reason = any. */
    static InstanceChoice parked(String stage, @Nullable String reason) {
        return reason == null ? new Parked(stage) : new ParkedFor(stage, reason);
    }
}
