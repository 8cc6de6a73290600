package io.hadron.client.admin;

import java.util.List;

/**
 * A stream and the leaders of its partitions.
 *
 * @param namespace namespace of the stream
 * @param name name of the stream
 * @param id unique id of the stream
 * @param maxRecordBytes largest record that the stream accepts, in bytes; 0 = no limit
 * @param partitions the partitions, by index
 * @param outTable whether the stream stores one record for each id
 * @param compacted whether the stream has key compaction
 */
public record StreamMetadata(
        String namespace,
        String name,
        long id,
        int maxRecordBytes,
        List<PartitionMetadata> partitions,
        boolean outTable,
        boolean compacted) {
    public StreamMetadata {
        partitions = List.copyOf(partitions);
    }

    /** A stream without key compaction. */
    public StreamMetadata(
            String namespace,
            String name,
            long id,
            int maxRecordBytes,
            List<PartitionMetadata> partitions,
            boolean outTable) {
        this(namespace, name, id, maxRecordBytes, partitions, outTable, false);
    }

    /** A stream that is no OutTable. */
    public StreamMetadata(
            String namespace,
            String name,
            long id,
            int maxRecordBytes,
            List<PartitionMetadata> partitions) {
        this(namespace, name, id, maxRecordBytes, partitions, false);
    }

    /**
     * The leader of a partition.
     *
     * @param index partition, from 0
     * @param group id of the partition's control group
     * @param leader node id of the leader; empty = none
     * @param address address of the leader; empty = unknown
     * @param term term of the leader
     */
    public record PartitionMetadata(
            int index, long group, String leader, String address, long term) {}
}
