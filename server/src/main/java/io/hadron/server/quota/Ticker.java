package io.hadron.server.quota;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Visits everything that waits for a quota, and rests while nothing does. Polling needs no new
 * deadlines when a role changes. Thread-safe.
 */
final class Ticker {
    private static final Logger LOG = LoggerFactory.getLogger(Ticker.class);

    private final Executor soon;
    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    interface Waiter {
        /** Returns true to be visited again. */
        boolean tick();
    }

    /**
     * @param soon runs a task after a short delay, one at a time
     */
    Ticker(Executor soon) {
        this.soon = soon;
    }

    void add(Waiter waiter) {
        waiters.add(waiter);
        if (scheduled.compareAndSet(false, true)) {
            soon.execute(this::visit);
        }
    }

    private void visit() {
        scheduled.set(false);
        for (Waiter waiter : List.copyOf(waiters)) {
            waiters.remove(waiter);
            try {
                if (waiter.tick()) {
                    add(waiter);
                }
            } catch (RuntimeException e) {
                LOG.error("work that waited for a quota has failed", e);
                add(waiter);
            }
        }
    }
}
