package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import io.hadron.core.model.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Limits how long entries of consumer logs, for which no caller waits, stay queued for another
 * node. Mostly they leave with the next message to that node. One for all logs of a node;
 * thread-safe.
 */
final class HeldAcks {
    static final long HOLD_MS = 20;

    /** Covers the time from the choice of a new leader to the start of its term. */
    static final long HANDOVER_MS = 5_000;

    private final PeerPort peers;

    /** When the oldest held message for each node must leave. */
    private final Map<NodeId, Long> dueNanos = new ConcurrentSkipListMap<>();

    private final AtomicBoolean timed = new AtomicBoolean();
    private volatile boolean heldLately;
    private volatile boolean everPaused;
    private volatile long pausedNanos;

    HeldAcks(PeerPort peers) {
        this.peers = peers;
    }

    /** Call after {@link PeerPort#hold}, in the same turn. */
    void held(NodeId to, Shard shard) {
        long now = shard.nanoTime();
        dueNanos.putIfAbsent(to, now + TimeUnit.MILLISECONDS.toNanos(HOLD_MS));
        if (isPaused(now)) {
            release(to);
        } else {
            heldLately = true;
            checkAfter(HOLD_MS, shard);
        }
    }

    /** Call before a message is queued that takes the held ones along. */
    void accompanied(NodeId to) {
        dueNanos.remove(to);
    }

    /** Sends all held messages. */
    void release() {
        if (!dueNanos.isEmpty()) {
            dueNanos.keySet().forEach(this::release);
        }
    }

    private void release(NodeId to) {
        dueNanos.remove(to);
        peers.release(to);
    }

    /** Sends all held messages, and holds none for the time of a handover. */
    void pause(long nowNanos) {
        pausedNanos = nowNanos;
        everPaused = true;
        release();
    }

    boolean isPaused(long nowNanos) {
        return everPaused && nowNanos - pausedNanos < TimeUnit.MILLISECONDS.toNanos(HANDOVER_MS);
    }

    private void checkAfter(long delayMs, Shard shard) {
        if (!timed.get() && timed.compareAndSet(false, true)) {
            shard.schedule(delayMs, () -> check(shard));
        }
    }

    private void check(Shard shard) {
        // In a steady flow the timer goes on, because each new timer wakes the shard's thread.
        boolean steady = heldLately;
        heldLately = false;
        long nextMs = HOLD_MS;
        for (Map.Entry<NodeId, Long> due : dueNanos.entrySet()) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(due.getValue() - shard.nanoTime());
            if (leftMs > 0) {
                nextMs = Math.min(nextMs, leftMs);
            } else {
                release(due.getKey());
                steady = false;
            }
        }
        timed.set(false);
        if (steady || !dueNanos.isEmpty()) {
            checkAfter(nextMs, shard);
        }
    }
}
