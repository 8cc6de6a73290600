package io.hadron.core.compaction;

/**
 * One pass over a log. The keys from {@code mapFrom} up to {@code end} replace older records from
 * the low mark on.
 *
 * @param purgeEnd tombstones and markers below this offset go
 */
public record PassPlan(long lowMark, long mapFrom, long end, long purgeEnd) {
    /**
     * Whether a record with a key stays.
     *
     * @param newest the offset of the key in the {@link KeyMap}
     */
    public boolean keeps(long offset, boolean tombstone, long newest) {
        return offset >= newest && !(tombstone && offset < purgeEnd);
    }

    /** Whether the pass may remove a record that readers can see. */
    public boolean removesRecords() {
        return mapFrom < end || purgeEnd > 0;
    }
}
