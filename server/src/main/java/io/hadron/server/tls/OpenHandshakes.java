package io.hadron.server.tls;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the unfinished handshakes of a port, and so their memory and their queued work. At the
 * limit, the address with the most handshakes makes room, so one machine cannot lock others out.
 * Any thread.
 */
public final class OpenHandshakes<T> {
    /** The limit of a port for clients. */
    static final int LIMIT = 512;

    /**
     * Younger handshakes keep their place against equals. Otherwise a crowd would let none finish.
     */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The start times of the handshakes of each address, oldest first. */
    private final Map<String, SequencedMap<T, Long>> byAddress = new LinkedHashMap<>();

    private final IntSupplier limit;
    private int count;

    public OpenHandshakes(IntSupplier limit) {
        this.limit = limit;
    }

    /** Adds a handshake. Returns the one that must end, which may be the new one; null = none. */
    public synchronized @Nullable T begin(String address, T handshake, long nowNanos) {
        T loser = null;
        if (count >= limit.getAsInt()) {
            var busiest =
                    Collections.max(
                            byAddress.entrySet(),
                            Comparator.comparingInt(entry -> entry.getValue().size()));
            var oldest = busiest.getValue().firstEntry();
            var own = byAddress.get(address);
            boolean hasMore = busiest.getValue().size() > 2 * (1 + (own == null ? 0 : own.size()));
            if (!hasMore && nowNanos - oldest.getValue() < PATIENCE_NANOS) {
                return handshake;
            }
            loser = oldest.getKey();
            end(busiest.getKey(), loser);
        }
        byAddress.computeIfAbsent(address, _ -> new LinkedHashMap<>()).put(handshake, nowNanos);
        count++;
        return loser;
    }

    public synchronized void end(String address, T handshake) {
        var own = byAddress.get(address);
        if (own != null && own.remove(handshake) != null) {
            count--;
            if (own.isEmpty()) {
                byAddress.remove(address);
            }
        }
    }

    synchronized int count() {
        return count;
    }
}
