package io.hadron.control.compaction;

import io.hadron.core.compaction.KeyMap;

/**
 * The sizes of a {@link Cleaner}, in bytes.
 *
 * @param mapBytes the most memory for the keys of one pass
 * @param stepBytes the batches that one step reads; a larger batch goes alone
 * @param leastDirtyBytes less uncleaned data starts a pass only after {@code compactWithin}
 */
public record CleanerSizes(int mapBytes, int stepBytes, long leastDirtyBytes) {
    public static final CleanerSizes DEFAULT = new CleanerSizes(64 << 20, 1 << 20, 1 << 20);

    public CleanerSizes {
        if (mapBytes < KeyMap.LEAST_BYTES || stepBytes < 1) {
            throw new IllegalArgumentException(
                    "a map of " + mapBytes + " bytes, steps of " + stepBytes);
        }
    }
}
