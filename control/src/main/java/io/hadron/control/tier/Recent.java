package io.hadron.control.tier;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** A map of limited weight, which drops the entries that were used least recently. */
final class Recent<K, V> {
    private final LinkedHashMap<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long limit;
    private final ToLongFunction<V> weigher;
    private long weight;

    Recent(long limit, ToLongFunction<V> weigher) {
        this.limit = limit;
        this.weigher = weigher;
    }

    @Nullable V get(K key) {
        return entries.get(key);
    }

    /** Returns the keys that were dropped. The new entry stays, whatever its weight. */
    List<K> put(K key, V value) {
        V old = entries.put(key, value);
        weight += weigher.applyAsLong(value) - (old == null ? 0 : weigher.applyAsLong(old));
        List<K> dropped = new ArrayList<>();
        while (weight > limit && entries.size() > 1) {
            Map.Entry<K, V> eldest = entries.pollFirstEntry();
            weight -= weigher.applyAsLong(eldest.getValue());
            dropped.add(eldest.getKey());
        }
        return dropped;
    }

    void clear() {
        entries.clear();
        weight = 0;
    }
}
