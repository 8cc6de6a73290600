package io.hadron.harness.proxy;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The faults of all links between nodes. Thread-safe. A change also applies to data that is already
 * on its way.
 */
public final class Links {
    private final Map<Way, WayFault> faults = new HashMap<>();
    private final Map<Way, Boolean> refused = new HashMap<>();
    private final AtomicLong hits = new AtomicLong();

    /** Sets the fault of a link. */
    public synchronized void set(Way way, WayFault fault) {
        if (fault.equals(WayFault.NONE)) {
            faults.remove(way);
        } else {
            faults.put(way, fault);
        }
        notifyAll();
    }

    /** Resets new connections on a link at once. */
    public synchronized void refuse(Way way) {
        refused.put(way, true);
    }

    /** Ends all faults. */
    public synchronized void heal() {
        faults.clear();
        refused.clear();
        notifyAll();
    }

    /** Returns the fault of a link. */
    public synchronized WayFault on(Way way) {
        return faults.getOrDefault(way, WayFault.NONE);
    }

    /**
     * Returns how often a fault has delayed, blocked or lost data, or reset or refused a
     * connection. Zero means that the faults had no effect.
     */
    public long hits() {
        return hits.get();
    }

    void hit() {
        hits.incrementAndGet();
    }

    synchronized boolean isRefused(Way way) {
        return refused.containsKey(way);
    }

    /** Waits until a link is not blocked. */
    synchronized void awaitOpen(Way way) throws InterruptedException {
        if (on(way).blocked()) {
            hit();
        }
        while (on(way).blocked()) {
            wait();
        }
    }
}
