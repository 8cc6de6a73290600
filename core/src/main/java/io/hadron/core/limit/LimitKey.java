package io.hadron.core.limit;

import io.hadron.core.model.ObjectId;

/** A group, or a stage of a pipeline. The stage of a group is empty. */
public record LimitKey(ObjectId object, String stage) implements Comparable<LimitKey> {
    @Override
    public int compareTo(LimitKey other) {
        int order = object.compareTo(other.object);
        return order != 0 ? order : stage.compareTo(other.stage);
    }
}
