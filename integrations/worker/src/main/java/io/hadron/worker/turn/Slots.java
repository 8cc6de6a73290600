package io.hadron.worker.turn;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The turns that a worker runs at a time. A free slot goes to the waiting document that holds the
 * fewest, and among equals to the one that has waited longest. Thread-safe.
 */
public final class Slots {
    private record Waiter(long owner, Condition granted) {}

    private final int total;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Long, Integer> held = new HashMap<>();
    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private int used;

    public Slots(int total) {
        this.total = total;
    }

    int total() {
        return total;
    }

    boolean hasFree() {
        lock.lock();
        try {
            return used < total;
        } finally {
            lock.unlock();
        }
    }

    /** Returns false if the time ends, or the thread is interrupted, before a slot is free. */
    boolean acquire(long owner, long nanos) {
        lock.lock();
        try {
            if (used < total) {
                grant(owner);
                return true;
            }
            Waiter waiter = new Waiter(owner, lock.newCondition());
            waiters.add(waiter);
            try {
                long left = nanos;
                while (left > 0 && waiters.contains(waiter)) {
                    left = waiter.granted().awaitNanos(left);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return !waiters.remove(waiter);
        } finally {
            lock.unlock();
        }
    }

    void release(long owner) {
        lock.lock();
        try {
            used--;
            held.computeIfPresent(owner, (_, count) -> count == 1 ? null : count - 1);
            if (!waiters.isEmpty()) {
                Waiter next =
                        Collections.min(
                                waiters,
                                Comparator.comparingInt(
                                        waiter -> held.getOrDefault(waiter.owner(), 0)));
                waiters.remove(next);
                grant(next.owner());
                next.granted().signal();
            }
        } finally {
            lock.unlock();
        }
    }

    private void grant(long owner) {
        used++;
        held.merge(owner, 1, Integer::sum);
    }
}
