package io.hadron.operations.schema;

import io.hadron.client.admin.ObjectDescription;
import io.hadron.operations.Absent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of a stream.
 *
 * @param partitions all partitions, by index
 * @param ids only for an OutTable stream
 */
public record StreamStatus(List<Partition> partitions, @Absent @Nullable Ids ids)
        implements ObjectStatus {
    /**
     * The state of a partition.
     *
     * @param partition its index, from 0
     * @param leader the node that leads it; empty = none
     * @param term the term of the leader
     * @param serving whether the leader accepts reads and writes
     * @param lowMark the first offset that is still available
     * @param committedEnd the offset after the last committed record
     * @param sizeBytes the size of one copy, including the records in the tier, before compression
     *     by the storage
     * @param dormant whether it rests until its next use
     * @param compactedTo below this offset each key has at most one record; only with key
     *     compaction
     * @param tombstonesRemovedTo below this offset tombstones are removed; only with key compaction
     */
    public record Partition(
            int partition,
            String leader,
            long term,
            boolean serving,
            long lowMark,
            long committedEnd,
            long sizeBytes,
            boolean dormant,
            @Absent @Nullable Long compactedTo,
            @Absent @Nullable Long tombstonesRemovedTo) {
        static Partition of(ObjectDescription.PartitionStatus part, boolean dormant) {
            ObjectDescription.Compaction compaction = part.compaction();
            return new Partition(
                    part.index(),
                    part.leader(),
                    part.term(),
                    part.serving(),
                    part.lowMark(),
                    part.committedEnd(),
                    part.sizeBytes(),
                    dormant,
                    compaction == null ? null : compaction.compactedTo(),
                    compaction == null ? null : compaction.tombstonesRemovedTo());
        }
    }

    /**
     * The ids that an OutTable stream remembers.
     *
     * @param entries the number of ids, or of runs of consecutive integers
     * @param bytes the size of the index in memory
     * @param floor unknown integer ids below it are refused, and so are unknown text ids with a
     *     timestamp before it; 0 = nothing is forgotten
     */
    public record Ids(long entries, long bytes, long floor) {}

    static StreamStatus of(ObjectDescription stream, Set<Integer> dormant) {
        List<Partition> partitions = new ArrayList<>();
        Ids ids = null;
        for (ObjectDescription.PartitionStatus part : stream.partitions()) {
            partitions.add(Partition.of(part, dormant.contains(part.index())));
            if (part.ids() != null) {
                ids = new Ids(part.ids().entries(), part.ids().bytes(), part.ids().floor());
            }
        }
        return new StreamStatus(partitions, ids);
    }
}
