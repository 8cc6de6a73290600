package io.hadron.core.compaction;

/**
 * The part of a log that the last finished pass has cleaned.
 *
 * @param from the low mark during the pass
 * @param end the clean mark; inside a batch if the map was full there
 * @param firstPurgeable the offset of the first tombstone or marker that waits for the purge mark,
 *     or {@link Long#MAX_VALUE}
 * @param cutShort whether a full map ended the pass early
 * @param lastTombstone the offset of the part's last record if that is a tombstone, else {@link
 *     Long#MAX_VALUE}; or {@link #UNKNOWN}
 */
public record CleanPart(
        long from,
        long end,
        long bytes,
        long records,
        long firstPurgeable,
        boolean cutShort,
        long lastTombstone) {
    /** Marks from below feature level 17 do not name the last record. */
    static final long UNKNOWN = -1;

    public static final CleanPart NONE = empty(0, 0, false);

    /** A part that does not end with a tombstone. */
    public CleanPart(
            long from, long end, long bytes, long records, long firstPurgeable, boolean cutShort) {
        this(from, end, bytes, records, firstPurgeable, cutShort, Long.MAX_VALUE);
    }

    /** The part before a pass has counted any batch. */
    public static CleanPart empty(long from, long end, boolean cutShort) {
        return new CleanPart(from, end, 0, 0, Long.MAX_VALUE, cutShort);
    }

    /** Estimates the size that retention has left of this part. */
    long bytesFrom(long lowMark) {
        if (lowMark >= end) {
            return 0;
        }
        return lowMark <= from ? bytes : (long) ((double) bytes * (end - lowMark) / (end - from));
    }
}
