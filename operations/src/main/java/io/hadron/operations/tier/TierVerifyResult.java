package io.hadron.operations.tier;

import io.hadron.operations.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a verification of the tier.
 *
 * @param stream the stream, with its namespace
 * @param ok whether the check has reached the end, and has found no damage
 * @param packs the number of checked packs
 * @param bytes the number of checked bytes
 * @param damaged the offsets that cannot be read
 * @param next the value of {@code from} that continues an unfinished check
 */
public record TierVerifyResult(
        String stream,
        boolean ok,
        long packs,
        long bytes,
        List<Damage> damaged,
        @Absent @Nullable String next) {

    /**
     * Offsets that are missing from the tier, or corrupt.
     *
     * @param file the pack, relative to {@code tier.url}; empty if no pack is known for these
     *     offsets
     * @param partition the index of the partition
     * @param first the first offset concerned
     * @param end the offset after the last one concerned
     * @param problem what is wrong
     */
    public record Damage(String file, int partition, long first, long end, String problem) {

        String line() {
            return (file.isEmpty() ? "" : file + ": ")
                    + "partition "
                    + partition
                    + ", offsets "
                    + first
                    + " to "
                    + (end - 1)
                    + ": "
                    + problem;
        }
    }
}
