package io.hadron.core.transaction.kafka;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * The partitions of a transaction.
 *
 * @param groups their control groups, in ascending order
 * @param metadataVersion a version that knew all of them. A partition is deleted if this or a later
 *     version lacks it
 */
public record PartitionSet(List<Long> groups, long metadataVersion) {
    public static final PartitionSet EMPTY = new PartitionSet(List.of(), 0);

    public PartitionSet {
        groups = List.copyOf(groups.size() < 2 ? groups : new TreeSet<>(groups));
    }

    public boolean contains(long group) {
        return Collections.binarySearch(groups, group) >= 0;
    }

    boolean containsAll(PartitionSet other) {
        for (long group : other.groups) {
            if (!contains(group)) {
                return false;
            }
        }
        return true;
    }

    PartitionSet plus(PartitionSet other) {
        if (containsAll(other)) {
            return this;
        }
        List<Long> all = new ArrayList<>(groups);
        all.addAll(other.groups);
        return new PartitionSet(all, Math.max(metadataVersion, other.metadataVersion));
    }

    PartitionSet withoutDeleted(Surroundings world) {
        return world.metadataVersion() < metadataVersion || groups.stream().allMatch(world::exists)
                ? this
                : new PartitionSet(groups.stream().filter(world::exists).toList(), metadataVersion);
    }

    public int size() {
        return groups.size();
    }
}
