package io.hadron.client.admin;

/**
 * Offsets of a partition.
 *
 * @param partition partition, from 0
 * @param offset the requested offset
 * @param lowMark first offset still available
 * @param committedEnd offset after the last committed record
 * @param hidden offsets from {@code offset} to the end that hold no record, such as those of
 *     rolled-back transactions; -1 if the node is too old to tell
 */
public record PartitionOffsets(
        int partition, long offset, long lowMark, long committedEnd, long hidden) {

    /** Creates the offsets of a partition with a record at each offset. */
    public PartitionOffsets(int partition, long offset, long lowMark, long committedEnd) {
        this(partition, offset, lowMark, committedEnd, 0);
    }

    /**
     * Returns the number of records from {@code offset} to the end; an upper bound if {@code
     * hidden} is -1.
     */
    public long records() {
        return Math.max(0, committedEnd - Math.max(offset, lowMark) - Math.max(0, hidden));
    }
}
