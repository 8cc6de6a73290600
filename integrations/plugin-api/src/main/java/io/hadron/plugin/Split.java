package io.hadron.plugin;

import java.util.List;
import java.util.Objects;

/**
 * A part of an input that one task reads in order: a file, a shard or a partition.
 *
 * @param id the name in the status. A source reads each id once
 * @param data anything else that the source needs to find the part
 * @param size the size in bytes, or {@link #ENDLESS}
 * @param after the ids of the splits that must be done before this one starts
 */
public record Split(String id, String data, long size, List<String> after) {
    /** The size of a split that may still grow. It gets a task of its own at once. */
    public static final long ENDLESS = -1;

    /** Checks the id and the size. */
    public Split {
        if (id.isEmpty()) {
            throw new IllegalArgumentException("a split needs an id");
        }
        if (size < ENDLESS) {
            throw new IllegalArgumentException("the size of split " + id + " is " + size);
        }
        Objects.requireNonNull(data, "data");
        after = List.copyOf(after);
    }

    /** A split of a known size that waits for no other. */
    public static Split of(String id, String data, long size) {
        return new Split(id, data, size, List.of());
    }

    /** A split that may still grow and waits for no other. */
    public static Split endless(String id) {
        return new Split(id, "", ENDLESS, List.of());
    }
}
