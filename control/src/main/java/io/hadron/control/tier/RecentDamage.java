package io.hadron.control.tier;

import io.hadron.core.tier.PackDamage;
import io.hadron.core.tier.TierSettings;
import org.jspecify.annotations.Nullable;

/**
 * Spares the bucket repeated requests for damaged files, but only briefly, so that putting a file
 * back heals it.
 */
final class RecentDamage<K> {
    private static final int MOST_ENTRIES = 1_024;

    private record Seen(PackDamage damage, long atMs) {}

    private final Recent<K, Seen> seen = new Recent<>(MOST_ENTRIES, _ -> 1);
    private final ReadLoop loop;
    private final long keptMs;

    RecentDamage(ReadLoop loop, TierSettings settings) {
        this.loop = loop;
        this.keptMs = settings.times().waitMs();
    }

    void note(K key, PackDamage damage) {
        seen.put(key, new Seen(damage, loop.nowMs()));
    }

    @Nullable PackDamage of(K key) {
        Seen last = seen.get(key);
        return last != null && loop.nowMs() - last.atMs() < keptMs ? last.damage() : null;
    }
}
