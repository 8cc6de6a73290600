package io.hadron.core.tier;

import org.jspecify.annotations.Nullable;

/**
 * What the metadata know of one partition's records in the tier.
 *
 * @param first the records below this offset are deleted. It may lie inside a pack
 * @param tierEnd packs hold the records from {@code first} up to this offset
 * @param bytes the size of the packs that end above {@code first}
 * @param newest the pack that ends at {@code tierEnd}; null if no pack ends above {@code first}
 * @param ownTrimsEnd replicas may have deleted records below this offset by themselves, before they
 *     knew of the tier; {@link Long#MAX_VALUE} once tiering has ended
 * @param paddedEnd below this offset, local logs may hold gaps in place of uploaded records, after
 *     a loss
 * @param oldestMs the largest time of the oldest pack, so that retention needs no request before it
 *     expires
 * @param lastTerm the term of the last uploaded batch; 0 = unknown
 */
public record TierRow(
        long first,
        long tierEnd,
        long bytes,
        @Nullable PackRef newest,
        long ownTrimsEnd,
        long paddedEnd,
        long oldestMs,
        long lastTerm) {
    public TierRow {
        if (first < 0 || tierEnd < first || bytes < 0) {
            throw new IllegalArgumentException(
                    "a row cannot have " + bytes + " bytes from " + first + " to " + tierEnd);
        }
        if (first == tierEnd) {
            // The last pack may be deleted now, so nothing may lead to it.
            newest = null;
            bytes = 0;
        } else if (newest == null || newest.end() != tierEnd) {
            throw new IllegalArgumentException("the newest pack must end at " + tierEnd);
        }
    }

    public TierRow(long first, long tierEnd, long bytes, @Nullable PackRef newest) {
        this(first, tierEnd, bytes, newest, 0, 0, 0, 0);
    }

    /** Returns a row without packs. */
    public static TierRow startingAt(long offset) {
        return new TierRow(offset, offset, 0, null);
    }

    public boolean hasPacks() {
        return first < tierEnd;
    }

    /** Whether this row may replace another: offsets never fall, and a pack is never exchanged. */
    public boolean mayFollow(TierRow earlier) {
        return first >= earlier.first
                && tierEnd >= earlier.tierEnd
                && (tierEnd > earlier.tierEnd || newest == null || newest.equals(earlier.newest));
    }
}
