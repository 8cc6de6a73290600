package io.hadron.core.tier;

/**
 * The row that a listed pack offers after the metadata have lost rows.
 *
 * @param known the row that the metadata still have
 */
public record AdoptedRow(TierRow known, Catalog.Stored pack) {
    /**
     * The lost rows may have deleted records. The catalog knows those that went before it was
     * written.
     */
    public long first() {
        long chainStart =
                pack.catalog()
                        .earlier()
                        .plus(pack.ref())
                        .from(0)
                        .findFirst()
                        .orElseThrow()
                        .extent()
                        .base();
        return Math.max(known.first(), Math.max(pack.catalog().first(), chainStart));
    }

    /**
     * Whether some known pack is still needed, so that the catalog must lead to the known newest
     * one.
     */
    public boolean overlaps() {
        return first() < known.tierEnd();
    }

    /** Returns an upper bound of the live bytes, for which no other file is needed. */
    public long mostBytes() {
        return pack.catalog()
                .earlier()
                .plus(pack.ref())
                .from(first())
                .mapToLong(page -> page.extent().bytes())
                .sum();
    }

    public TierRow row(long bytes) {
        long ownTrimsEnd = known.ownTrimsEnd() == Long.MAX_VALUE ? 0 : known.ownTrimsEnd();
        return new TierRow(
                first(),
                pack.ref().end(),
                bytes,
                pack.ref(),
                ownTrimsEnd,
                known.paddedEnd(),
                Extent.NO_TIME);
    }
}
