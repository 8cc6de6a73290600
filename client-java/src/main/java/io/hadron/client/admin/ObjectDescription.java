package io.hadron.client.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A schema object and its state.
 *
 * @param object the object
 * @param partitions the partitions of a stream; empty for other kinds
 */
public record ObjectDescription(ObjectInfo object, List<PartitionStatus> partitions) {
    public ObjectDescription {
        partitions = List.copyOf(partitions);
    }

    /**
     * The state of a partition.
     *
     * @param index partition, from 0
     * @param leader node id of the leader; empty = none
     * @param term term of the leader
     * @param serving whether the leader accepts reads and writes
     * @param lowMark first offset still available
     * @param committedEnd offset after the last committed record
     * @param sizeBytes size of the record batches in bytes, before compression by the storage
     * @param ids null unless the stream is an OutTable
     * @param compaction null unless the stream has key compaction
     */
    public record PartitionStatus(
            int index,
            String leader,
            long term,
            boolean serving,
            long lowMark,
            long committedEnd,
            long sizeBytes,
            @Nullable Ids ids,
            @Nullable Compaction compaction) {
        /** A partition of a stream without key compaction. */
        public PartitionStatus(
                int index,
                String leader,
                long term,
                boolean serving,
                long lowMark,
                long committedEnd,
                long sizeBytes,
                @Nullable Ids ids) {
            this(index, leader, term, serving, lowMark, committedEnd, sizeBytes, ids, null);
        }

        /** A partition of a stream that is no OutTable. */
        public PartitionStatus(
                int index,
                String leader,
                long term,
                boolean serving,
                long lowMark,
                long committedEnd,
                long sizeBytes) {
            this(index, leader, term, serving, lowMark, committedEnd, sizeBytes, null);
        }
    }

    /**
     * The ids that an OutTable stream remembers.
     *
     * @param entries ids, or runs of consecutive integers; {@code maxIds} limits them
     * @param bytes size of the index in memory
     * @param floor unknown integer ids below this number are refused, and so are unknown text ids
     *     with a timestamp before it, in milliseconds since 1970; 0 = nothing is forgotten
     */
    public record Ids(long entries, long bytes, long floor) {}

    /**
     * The progress of key compaction on a partition's leader.
     *
     * @param compactedTo below this offset, each key has at most one record
     * @param tombstonesRemovedTo below this offset, tombstones are removed
     */
    public record Compaction(long compactedTo, long tombstonesRemovedTo) {}
}
