package io.hadron.worker.sink;

import io.hadron.plugin.Batching;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait for a writer. A batch that waits for its retry takes no writer, so it
 * holds up no other. Thread-safe.
 */
final class Backlog {
    /**
     * The longest wait of a message that has waited before, or for which others of its key wait.
     */
    private static final long SHORT_LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private record Retry(Batch batch, long dueNanos) {}

    private final Batching batching;
    private final Window window;
    private final boolean keyed;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<Held> fresh = new ArrayDeque<>();
    private final Queue<Retry> retries =
            new PriorityQueue<>((a, b) -> Long.signum(a.dueNanos() - b.dueNanos()));
    private final Map<Integer, Integer> freshInLane = new HashMap<>();
    private long freshBytes;
    private long freshMemory;
    private long heldUntilNanos = System.nanoTime();
    private boolean ended;

    Backlog(Batching batching, Window window, boolean keyed) {
        this.batching = batching;
        this.window = window;
        this.keyed = keyed;
    }

    Window window() {
        return window;
    }

    void add(List<Held> messages) {
        change(() -> {
            if (!ended) {
                fresh.addAll(messages);
                messages.forEach(message -> count(message, 1));
            }
        });
    }

    void retry(Batch batch, Duration delay) {
        change(() -> retries.add(new Retry(batch, System.nanoTime() + delay.toNanos())));
    }

    /** Starts no write for this time. */
    void hold(Duration time) {
        change(() ->
                heldUntilNanos += Math.max(0, System.nanoTime() + time.toNanos() - heldUntilNanos));
    }

    /**
     * Hands out nothing more, except the messages that only wait for their batch to fill, if they
     * are to be flushed.
     */
    void end(boolean flush) {
        change(() -> {
            ended = true;
            if (!flush || heldUntilNanos - System.nanoTime() > 0) {
                fresh.clear();
            }
        });
    }

    /** Waits for a batch. Returns null after the end. */
    @Nullable Batch take() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!ended) {
                long now = System.nanoTime();
                long untilRetry =
                        retries.isEmpty() ? Long.MAX_VALUE : retries.element().dueNanos() - now;
                long untilFresh = untilFresh(now);
                long wait = Math.max(heldUntilNanos - now, Math.min(untilRetry, untilFresh));
                if (wait <= 0) {
                    // The longer wait goes first, so that slow retries cannot keep all writers.
                    return untilRetry <= untilFresh ? retries.remove().batch() : cut();
                } else if (wait == Long.MAX_VALUE) {
                    changed.await();
                } else {
                    var _ = changed.awaitNanos(wait);
                }
            }
            return fresh.isEmpty() ? null : cut();
        } finally {
            if (ended || !fresh.isEmpty() || !retries.isEmpty()) {
                changed.signal();
            }
            lock.unlock();
        }
    }

    private long untilFresh(long nowNanos) {
        Held oldest = fresh.peekFirst();
        if (oldest == null) {
            return Long.MAX_VALUE;
        }
        long linger = TimeUnit.NANOSECONDS.convert(batching.linger());
        if (linger == 0 || isFull()) {
            linger = 0;
        } else if (keyed || oldest.receipt().attempt() > 1) {
            linger = Math.min(linger, SHORT_LINGER_NANOS);
        }
        return linger - (nowNanos - oldest.sinceNanos());
    }

    /** A lane without credit delivers nothing until its messages are written. */
    private boolean isFull() {
        if (fresh.size() >= batching.records() || freshBytes >= batching.bytes()) {
            return true;
        }
        if (window.pulls()) {
            return freshMemory >= window.bytes() / 2
                    || freshInLane.getOrDefault(Held.RETRIED, 0) >= window.credit(Held.RETRIED);
        }
        return fresh.size() >= window.input()
                || freshInLane.entrySet().stream()
                        .anyMatch(lane -> lane.getValue() >= window.credit(lane.getKey()));
    }

    private Batch cut() {
        List<Held> batch = new ArrayList<>(Math.min(batching.records(), fresh.size()));
        long bytes = 0;
        do {
            Held next = fresh.removeFirst();
            count(next, -1);
            batch.add(next);
            bytes += next.bytes();
        } while (batch.size() < batching.records()
                && !fresh.isEmpty()
                && bytes + fresh.getFirst().bytes() <= batching.bytes());
        return new Batch(batch, 0, 0);
    }

    private void count(Held message, int sign) {
        freshBytes += sign * message.bytes();
        freshMemory += window.pulls() ? sign * Held.memory(message.message()) : 0;
        freshInLane.merge(message.lane(), sign, Integer::sum);
    }

    boolean hasFresh() {
        lock.lock();
        try {
            return !fresh.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** True if a further retry makes half of the lane's credit wait for retries. */
    boolean isCrowded(int lane) {
        lock.lock();
        try {
            return retries.stream().filter(retry -> retry.batch().first().lane() == lane).count()
                            + 1
                    >= window.credit(lane) / 2;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Touches a waiting message of each lane. The subscription's listener is told if the group has
     * taken it back.
     */
    void probe() {
        change(() -> {
            Set<Integer> lanes = new HashSet<>();
            Stream.concat(retries.stream().map(retry -> retry.batch().first()), fresh.stream())
                    .filter(message -> lanes.add(message.lane()))
                    .forEach(message -> message.receipt().probe());
        });
    }

    private void change(Runnable action) {
        lock.lock();
        try {
            action.run();
            changed.signal();
        } finally {
            lock.unlock();
        }
    }
}
