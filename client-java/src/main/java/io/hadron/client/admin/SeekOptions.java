package io.hadron.client.admin;

/**
 * The options of a seek.
 *
 * @param partition partition, from 0; -1 = all
 * @param dropDelayed whether to skip the delayed messages before the new position too
 */
public record SeekOptions(int partition, boolean dropDelayed) {
    /** Returns the options that move all partitions, and keep delayed messages. */
    public static SeekOptions defaults() {
        return new SeekOptions(-1, false);
    }

    /** Returns these options for one partition. */
    public SeekOptions withPartition(int index) {
        return new SeekOptions(index, dropDelayed);
    }

    /** Returns these options, with delayed messages skipped or kept. */
    public SeekOptions withDropDelayed(boolean drop) {
        return new SeekOptions(partition, drop);
    }
}
