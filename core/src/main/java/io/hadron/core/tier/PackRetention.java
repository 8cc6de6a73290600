package io.hadron.core.tier;

/**
 * The limits for the packs of a partition. A pack expires only when a local log would delete all
 * its batches. So a record from the future stops the deletion by age, until the size or a trim
 * removes it.
 *
 * @param maxBytes the retention's size without the bytes beyond the tier's end, which may be
 *     negative; {@link Long#MAX_VALUE} = no limit
 * @param keptFromMs {@link Long#MIN_VALUE} = no limit
 * @param wrongAfterMs a control batch with a later time keeps nothing
 * @param neededFrom age deletes no pack with this offset or a later one
 */
public record PackRetention(long maxBytes, long keptFromMs, long wrongAfterMs, long neededFrom) {
    /** Whether nothing expires in a log that begins at this cut. Needs no catalog. */
    public boolean keeps(PackCut start, PackRef newest) {
        Extent rest = start.rest();
        return rest == null || keeps(rest, start.before().plus(rest), newest);
    }

    /** Whether the deletion ends within these batches, which bring the totals to {@code after}. */
    public boolean keeps(Extent batches, Totals after, PackRef newest) {
        return newest.totals().bytes() - after.bytes() < maxBytes
                && (batches.isYoung(keptFromMs, wrongAfterMs) || batches.end() > neededFrom);
    }
}
