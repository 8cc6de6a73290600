package io.hadron.core.survival;

/**
 * The events that can take durable state away, in the order of the cells of a {@link DurableState}.
 */
public enum Hazard {
    /** The cluster is lost, and another one restores its backup. */
    BACKUP,
    /** Another cluster promotes its mirrors. */
    LINK,
    /** One replica goes on by force. */
    RECOVERY,
    /** Retention deletes the records to which the state refers. */
    RETENTION,
    /** Key compaction removes these records, and their tombstones. */
    COMPACTION,
    /** These records move to the tier, and leave the disks. */
    TIER
}
