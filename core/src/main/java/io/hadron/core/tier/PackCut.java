package io.hadron.core.tier;

import org.jspecify.annotations.Nullable;

/**
 * A place where the tiered part of a log may begin.
 *
 * @param before the whole packs, and the bytes and records, below {@code first}
 * @param rest the batches from {@code first} to the end of their pack; null at the tier's end
 */
public record PackCut(long first, Totals before, @Nullable Extent rest) {
    public static PackCut before(PackRef pack) {
        return new PackCut(pack.base(), pack.before(), pack.extent());
    }

    public static PackCut after(PackRef newest) {
        return new PackCut(newest.end(), newest.totals(), null);
    }

    /** Returns the cut that leaves only the last batches of a pack. */
    public static PackCut within(PackRef pack, Extent rest) {
        Totals all = pack.totals();
        return new PackCut(
                rest.base(),
                new Totals(
                        pack.before().packs(),
                        all.bytes() - rest.bytes(),
                        all.records() - rest.records()),
                rest);
    }
}
