package io.hadron.core.tier;

/**
 * The part of a partition that lies in the tier, as one committed row describes it.
 *
 * @param folder the partition's {@linkplain PackName#folder folder}
 * @param first the offsets below this one are deleted
 */
public record TieredLog(String folder, PackRef newest, long first) {
    public long end() {
        return newest.end();
    }
}
