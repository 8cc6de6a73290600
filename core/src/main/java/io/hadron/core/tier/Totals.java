package io.hadron.core.tier;

/** What a partition has uploaded up to some offset, including the packs that are deleted by now. */
public record Totals(long packs, long bytes, long records) {
    public static final Totals NONE = new Totals(0, 0, 0);

    public Totals {
        if ((packs | bytes | records) < 0 || (packs | bytes | records) >= Extent.LARGEST) {
            throw new IllegalArgumentException(
                    packs + " packs with " + bytes + " bytes and " + records + " records");
        }
    }

    public Totals plus(Extent pack) {
        return new Totals(packs + 1, bytes + pack.bytes(), records + pack.records());
    }
}
