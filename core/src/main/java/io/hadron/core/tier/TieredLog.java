package io.hadron.core.tier;

import java.util.List;
import java.util.function.Predicate;

/**
 * The part of a partition that lies in the tier, as one committed row describes it.
 *
 * @param folder the partition's {@linkplain PackName#folder folder}
 * @param first the offsets below this one are deleted
 * @param gaps the offsets whose loss is accepted
 * @param owns tells the log's packs from those of a copy of the cluster, when no catalog names them
 */
public record TieredLog(
        String folder,
        PackRef newest,
        long first,
        List<TierGap> gaps,
        Predicate<Catalog.Stored> owns) {
    /** Only for checks that serve no records. */
    public static final Predicate<Catalog.Stored> ANY_PACK = _ -> true;

    public TieredLog(String folder, PackRef newest, long first, List<TierGap> gaps) {
        this(folder, newest, first, gaps, ANY_PACK);
    }

    public TieredLog(String folder, PackRef newest, long first) {
        this(folder, newest, first, List.of());
    }

    /** Returns the end of the accepted loss from an offset on, or that offset if there is none. */
    public long lostUntil(long offset) {
        return gaps.stream()
                .filter(gap -> gap.contains(offset))
                .mapToLong(TierGap::end)
                .findFirst()
                .orElse(offset);
    }

    /** True if all of the damage is deleted, or accepted as lost. */
    public boolean passes(PackDamage damage) {
        return lostUntil(Math.max(first, damage.from())) >= damage.to();
    }

    public TieredLog from(long offset) {
        return new TieredLog(folder, newest, offset, gaps, owns);
    }

    public long end() {
        return newest.end();
    }
}
