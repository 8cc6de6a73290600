package io.hadron.core.tier;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Divides one page of a partition's listing at an offset. Only names decide, so an orphan leaves
 * like any other pack, and no catalog is needed. Files that are no packs are left alone.
 *
 * @param below the packs that end at or below the offset
 * @param next the first pack that ends beyond it, if any
 * @param beyond the last pack that ends beyond it, if any
 */
public record SweepPage(List<String> below, @Nullable PackName next, @Nullable PackName beyond) {
    public static SweepPage of(String folder, List<String> files, long offset) {
        List<String> below = new ArrayList<>();
        PackName next = null;
        PackName beyond = null;
        for (String file : files) {
            PackName pack = PackName.parse(folder, file);
            if (pack != null && pack.end() <= offset) {
                below.add(file);
            } else if (pack != null) {
                next = next == null ? pack : next;
                beyond = pack;
            }
        }
        return new SweepPage(List.copyOf(below), next, beyond);
    }
}
