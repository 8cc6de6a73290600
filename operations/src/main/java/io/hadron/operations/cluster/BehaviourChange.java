package io.hadron.operations.cluster;

import java.util.List;

/**
 * A new default, and the stored objects that behave differently by it.
 *
 * @param change the new behaviour
 * @param keep how an author keeps the old behaviour
 * @param objects all objects concerned, as {@code Kind/namespace/name}
 */
public record BehaviourChange(String change, String keep, List<String> objects) {
    public BehaviourChange {
        objects = List.copyOf(objects);
    }
}
