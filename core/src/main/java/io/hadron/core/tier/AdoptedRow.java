package io.hadron.core.tier;

import java.util.Objects;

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

    /** Returns the first live offset of the known newest pack. The rows must overlap. */
    public long joint() {
        return Math.max(first(), Objects.requireNonNull(known.newest()).base());
    }

    /**
     * Whether the offered pack at the {@link #joint} is the known one, or another attempt at it. An
     * earlier search may have adopted an orphan while the later packs were missing.
     */
    public boolean continuesWith(PackRef offered) {
        PackRef newest = Objects.requireNonNull(known.newest());
        return offered.base() == newest.base()
                && Objects.equals(offered.previous(), newest.previous())
                && offered.name().term() >= newest.name().term();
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
        long ownTrimsEnd = RowRules.knownTrimsEnd(known);
        return new TierRow(
                first(),
                pack.ref().end(),
                bytes,
                pack.ref(),
                ownTrimsEnd,
                known.paddedEnd(),
                Extent.NO_TIME,
                0);
    }
}
