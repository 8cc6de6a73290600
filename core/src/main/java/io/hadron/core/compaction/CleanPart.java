package io.hadron.core.compaction;

/**
 * The part of a log that the last finished pass has cleaned.
 *
 * @param from the low mark during the pass
 * @param end the clean mark; inside a batch if the map was full there
 * @param firstPurgeable the offset of the first tombstone or marker that waits for the purge mark,
 *     or {@link Long#MAX_VALUE}
 * @param cutShort whether a full map ended the pass early
 */
public record CleanPart(
        long from, long end, long bytes, long records, long firstPurgeable, boolean cutShort) {
    public static final CleanPart NONE = empty(0, 0, false);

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
