package io.hadron.core.model;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A deleted object whose data may still be on disk. Nodes delete data only because of a tombstone,
 * never because an object is missing from the metadata. The tombstone is removed when all purges
 * are confirmed, and the stream's folder in the tier is empty.
 *
 * @param stream the stream itself, or the stream of a deleted consumer group
 * @param deletedMs time of the delete command, in milliseconds since 1970
 * @param pending the data that is still to be deleted
 * @param tierPasses how often the stream's folder in the tier must still be emptied
 * @param tierEmptiedMs when that folder was last emptied; 0 = never
 * @param tierTag the random part of that folder's name
 */
public record Tombstone(
        ObjectId id,
        ObjectRef ref,
        ObjectId stream,
        long deletedMs,
        SortedSet<Purge> pending,
        int tierPasses,
        long tierEmptiedMs,
        long tierTag) {
    /** The second pass finds the uploads that were under way during the first. */
    public static final int TIER_PASSES = 2;

    public Tombstone {
        pending = Collections.unmodifiableSortedSet(new TreeSet<>(pending));
    }

    public Tombstone withPending(SortedSet<Purge> left) {
        return new Tombstone(id, ref, stream, deletedMs, left, tierPasses, tierEmptiedMs, tierTag);
    }

    /** A first pass far in the future was noted by a wrong clock, and delays nothing. */
    public boolean needsTierPass(long nowMs, long secondPassMs) {
        return tierPasses == TIER_PASSES
                || (tierPasses > 0 && Math.abs(nowMs - tierEmptiedMs) >= secondPassMs);
    }

    public Tombstone afterTierPass(long timeMs) {
        return new Tombstone(id, ref, stream, deletedMs, pending, tierPasses - 1, timeMs, tierTag);
    }

    /** Whether all data is deleted. */
    public boolean isDone() {
        return pending.isEmpty() && tierPasses == 0;
    }

    /** The data of one object in one control group on one node. */
    public record Purge(ObjectId object, ControlGroupId controlGroup, NodeId node)
            implements Comparable<Purge> {
        @Override
        public int compareTo(Purge other) {
            int byObject = object.compareTo(other.object);
            int byGroup = controlGroup.compareTo(other.controlGroup);
            return byObject != 0 ? byObject : byGroup != 0 ? byGroup : node.compareTo(other.node);
        }
    }
}
