package io.hadron.gateway.insight;

import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Keeps the values that were used last, up to a number and a size. Thread-safe. */
final class Recent<V> {
    private static final int MOST = 256;

    private final LinkedHashMap<String, V> values = new LinkedHashMap<>();
    private final long mostBytes;
    private final ToLongFunction<V> size;

    Recent(long mostBytes, ToLongFunction<V> size) {
        this.mostBytes = mostBytes;
        this.size = size;
    }

    synchronized V get(String key, Supplier<V> make) {
        V value = Objects.requireNonNullElseGet(values.get(key), make);
        values.putLast(key, value);
        if (values.size() > MOST) {
            values.pollFirstEntry();
        }
        return value;
    }

    /** Call it after a value has grown. */
    synchronized void trim() {
        long bytes = values.values().stream().mapToLong(size).sum();
        while (bytes > mostBytes && !values.isEmpty()) {
            bytes -= size.applyAsLong(values.pollFirstEntry().getValue());
        }
    }
}
