package io.hadron.client.admin;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The instances of one key in several pipelines.
 *
 * @param matches the newest first
 * @param more whether the filter's limit has left older instances out
 * @param forbidden pipelines that the caller may see but not search, each with the refusal
 */
public record FoundInstances(List<Match> matches, boolean more, Map<String, String> forbidden) {
    /** Copies the collections. */
    public FoundInstances {
        matches = List.copyOf(matches);
        forbidden = Collections.unmodifiableMap(new TreeMap<>(forbidden));
    }

    /**
     * One instance, without its timeline.
     *
     * @param pipeline {@code namespace/name}
     */
    public record Match(String pipeline, InstanceInfo instance) {}

    /** Returns whether these are all instances in the pipelines that the caller may see. */
    public boolean isComplete() {
        return !more && forbidden.isEmpty();
    }
}
