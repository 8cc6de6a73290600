package io.hadron.links;

import io.hadron.links.kafka.BrokerFetcher;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Bounds the heap for large pushes. Each node of each source may send one batch beyond its window,
 * of up to 100 MiB. Thread-safe.
 */
final class LargePushes implements BrokerFetcher.LargeAnswers {
    /** All nodes of a process share its heap. */
    static final LargePushes HEAP = new LargePushes(Runtime.getRuntime().maxMemory() / 4);

    private final long mostBytes;
    private final Map<Object, Long> held = new HashMap<>();
    private long usedBytes;

    LargePushes(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    /** Opens the account of one channel. */
    @Override
    public synchronized void open(Object channel) {
        held.put(channel, 0L);
    }

    /** Takes bytes for an open channel. Returns the reason against that; empty = taken. */
    @Override
    public synchronized String take(Object channel, int bytes) {
        if (usedBytes + bytes <= mostBytes && held.containsKey(channel)) {
            held.merge(channel, (long) bytes, Long::sum);
            usedBytes += bytes;
            return "";
        }
        return "a batch of "
                + Math.ceilDiv(bytes, 1 << 20)
                + " MiB "
                + (bytes > mostBytes
                        ? "exceeds a quarter of the heap of the mirror's node: raise HADRON_HEAP"
                        : "waits for the memory of other large batches");
    }

    synchronized void giveBack(Object channel, int bytes) {
        if (held.computeIfPresent(channel, (_, before) -> before - bytes) != null) {
            usedBytes -= bytes;
        }
    }

    /** Returns all bytes of the channel. Later calls for the channel change nothing. */
    @Override
    public synchronized void close(Object channel) {
        usedBytes -= Objects.requireNonNullElse(held.remove(channel), 0L);
    }
}
