package io.hadron.core.tier;

/**
 * The summary of consecutive batches: a piece, a pack, or a page of packs. The times cover only
 * these batches. A running maximum would keep one wrong timestamp after its record is deleted.
 *
 * @param end the first offset after the batches
 * @param recordTimeMs the largest timestamp of a batch with records, or {@link #NO_TIME}
 * @param controlTimeMs the largest timestamp of any other batch, or {@link #NO_TIME}
 * @param delays whether a batch has the delay bit
 */
public record Extent(
        long base,
        long end,
        long bytes,
        long records,
        long recordTimeMs,
        long controlTimeMs,
        boolean delays) {
    public static final long NO_TIME = Long.MIN_VALUE;

    /** The limit of offsets and totals. Sums of two do not overflow. */
    static final long LARGEST = 1L << 61;

    public Extent {
        if (base < 0
                || end <= base
                || end > LARGEST
                || bytes < 1
                || bytes > LARGEST
                || records < 0
                || records > end - base) {
            throw new IllegalArgumentException(
                    records + " records in " + bytes + " bytes from offset " + base + " to " + end);
        }
    }

    /** Joins these batches with those that follow them directly. */
    public Extent plus(Extent next) {
        if (next.base != end) {
            throw new IllegalArgumentException("offset " + next.base + " instead of " + end);
        }
        return new Extent(
                base,
                next.end,
                bytes + next.bytes,
                records + next.records,
                Math.max(recordTimeMs, next.recordTimeMs),
                Math.max(controlTimeMs, next.controlTimeMs),
                delays || next.delays);
    }

    /**
     * Whether these batches end a deletion by age. As in the local log, a control batch after
     * {@code wrongAfterMs} was written with a wrong clock, and keeps nothing.
     */
    public boolean isYoung(long keptFromMs, long wrongAfterMs) {
        return recordTimeMs >= keptFromMs
                || (controlTimeMs >= keptFromMs && controlTimeMs <= wrongAfterMs);
    }
}
