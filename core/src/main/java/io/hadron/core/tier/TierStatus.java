package io.hadron.core.tier;

import org.jspecify.annotations.Nullable;

/**
 * Where the records of a tiered partition are.
 *
 * @param first the first offset that is not deleted
 * @param localFirst the first offset that this disk serves
 * @param tierEnd the committed end of the packs
 * @param end the committed end of the log
 * @param pendingBytes the size of the log from {@code tierEnd} on, as last measured
 * @param settled whether nothing beyond {@code retention.local} is on this disk
 */
public record TierStatus(
        long first,
        long localFirst,
        long tierEnd,
        long end,
        long tierBytes,
        long localBytes,
        long pendingBytes,
        @Nullable TierProblem problem,
        boolean settled) {
    /** The size of the partition, with each batch counted once. */
    public long totalBytes() {
        return tierBytes + pendingBytes;
    }
}
