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
import java.util.function.BooleanSupplier;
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

    /**
     * More retries would leave a sink that wants batches with many small writes after an outage.
     */
    private static final int MOST_SMALL_RETRIES = 64;

    private record Retry(Batch batch, long dueNanos) {}

    private final Batching batching;
    private final Window window;
    private final KeyOrder order;
    private final boolean singleOfKey;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<Held> fresh = new ArrayDeque<>();
    private final Queue<Retry> retries =
            new PriorityQueue<>((a, b) -> Long.signum(a.dueNanos() - b.dueNanos()));

    /** The smallest come first, so that few parts exist at a time. */
    private final Deque<Batch> halves = new ArrayDeque<>();

    private final Map<Integer, Integer> freshInLane = new HashMap<>();

    /** The fresh messages for which the group may hold back others. */
    private int freshWithKey;

    private long freshBytes;
    private long freshMemory;
    private long heldUntilNanos = System.nanoTime();
    private boolean ended;
    private boolean halvesTurn;

    /** With {@code singleOfKey}, the group holds back the later messages of a key. */
    Backlog(Batching batching, Window window, KeyOrder.Mode mode, boolean singleOfKey) {
        this.batching = batching;
        this.window = window;
        this.order = new KeyOrder(mode);
        this.singleOfKey = singleOfKey;
    }

    Window window() {
        return window;
    }

    void add(List<Held> messages) {
        change(() -> {
            if (!ended) {
                for (Held arrived : messages) {
                    Held message = order.admit(arrived);
                    if (message != null) {
                        fresh.add(message);
                        count(message, 1);
                    }
                }
            }
        });
    }

    void retry(Batch batch, Duration delay) {
        change(() -> retries.add(new Retry(batch, System.nanoTime() + delay.toNanos())));
    }

    /**
     * Writes the halves of a batch one by one. The second half of a single key joins a later batch.
     */
    void split(Batch batch, Duration delay) {
        List<Batch> parts = new ArrayList<>(batch.halves());
        change(() -> {
            if (batch.hasOneKey()) {
                order.putBack(parts.removeLast().held());
            }
            for (Batch part : parts.reversed()) {
                if (delay.isZero()) {
                    halves.push(part);
                } else {
                    retry(part, delay);
                }
            }
        });
    }

    /** Lets the next messages of their keys follow. */
    void finished(List<Held> messages) {
        change(() -> {
            for (Held next : order.release(messages).reversed()) {
                fresh.addFirst(next);
                count(next, 1);
            }
        });
    }

    /** Returns a failed batch whose messages without a key hold up no others. */
    Batch loosen(Batch batch) {
        finished(batch.held().stream().filter(Backlog::lacksKey).toList());
        return batch.of(
                batch.held().stream()
                        .map(message -> lacksKey(message) ? message.with(null) : message)
                        .toList());
    }

    private static boolean lacksKey(Held message) {
        KeyOrder.Key key = message.key();
        return key != null && key.isAbsent();
    }

    void stepAside(Held message, Duration delay) {
        change(() -> order.stepAside(message, delay));
    }

    /** Starts no write for this time. Returns by how much that prolongs the present hold. */
    Duration hold(Duration time) {
        lock.lock();
        try {
            long now = System.nanoTime();
            long left = Math.max(0, heldUntilNanos - now);
            heldUntilNanos = now + Math.max(left, time.toNanos());
            return Duration.ofNanos(heldUntilNanos - now - left);
        } finally {
            lock.unlock();
        }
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
                order.behind().clear();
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
                long untilOther = Math.min(untilRetry, untilFresh);
                long wait = Math.max(heldUntilNanos - now, halves.isEmpty() ? untilOther : 0);
                if (wait <= 0) {
                    halvesTurn = !halvesTurn;
                    if (!halves.isEmpty() && (halvesTurn || untilOther > 0)) {
                        return halves.pop();
                    }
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
            if (ended || !fresh.isEmpty() || !retries.isEmpty() || !halves.isEmpty()) {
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
        } else if (freshWithKey > 0 || oldest.receipt().attempt() > 1) {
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
        order.occupy(batch, fresh).forEach(later -> count(later, -1));
        return new Batch(batch, 0, 0);
    }

    private void count(Held message, int sign) {
        freshWithKey += singleOfKey && message.message().keyBuffer() != null ? sign : 0;
        freshBytes += sign * message.bytes();
        freshMemory += window.pulls() ? sign * Held.memory(message.message()) : 0;
        freshInLane.merge(message.lane(), sign, Integer::sum);
    }

    boolean hasFresh() {
        return test(() -> !fresh.isEmpty() || !order.behind().isEmpty());
    }

    boolean isWornOut() {
        return test(order::isWornOut);
    }

    /** True if half of the window waits once this batch waits for its retry. */
    boolean isCrowded(Batch failed) {
        int lane = failed.first().lane();
        return test(() -> {
            if (batching.records() > 1 && retries.size() >= MOST_SMALL_RETRIES) {
                return true;
            }
            Stream<Held> stuck =
                    Stream.concat(
                                    Stream.of(failed.held(), order.behind()),
                                    retries.stream().map(retry -> retry.batch().held()))
                            .flatMap(List::stream);
            return (window.pulls() && lane != Held.RETRIED)
                    ? stuck.mapToLong(message -> Held.memory(message.message())).sum()
                            >= window.bytes() / 2
                    : stuck.filter(message -> message.lane() == lane).count()
                            >= window.credit(lane) / 2;
        });
    }

    private boolean test(BooleanSupplier condition) {
        lock.lock();
        try {
            return condition.getAsBoolean();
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
