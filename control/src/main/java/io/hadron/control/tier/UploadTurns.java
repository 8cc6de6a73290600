package io.hadron.control.tier;

import io.hadron.core.model.NamespaceName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Lets two uploads of a node run at a time, within {@code tier.rate}. Namespaces take turns, and so
 * do the partitions of each. Thread-safe.
 */
public final class UploadTurns {
    private static final int AT_ONCE = 2;

    /** The right to upload one pack. */
    @FunctionalInterface
    public interface Turn {
        /** Must be called exactly once, with the bytes that were sent. */
        void end(long bytes);
    }

    private final long bytesPerSecond;
    private final BiConsumer<Long, Runnable> timer;
    private final LongSupplier clockMs;
    private final SequencedMap<NamespaceName, Deque<Consumer<Turn>>> waiting =
            new LinkedHashMap<>();
    private int running;

    /** The time at which the rate has paid for all finished uploads. */
    private double paidMs;

    UploadTurns(long bytesPerSecond, BiConsumer<Long, Runnable> timer, LongSupplier clockMs) {
        this.bytesPerSecond = bytesPerSecond;
        this.timer = timer;
        this.clockMs = clockMs;
    }

    /** Queues an upload. It gets its turn on any thread, and must return at once. */
    public synchronized void await(NamespaceName namespace, Consumer<Turn> upload) {
        waiting.computeIfAbsent(namespace, _ -> new ArrayDeque<>()).add(upload);
        startNext();
    }

    private void startNext() {
        if (running == AT_ONCE || waiting.isEmpty()) {
            return;
        }
        var next = waiting.pollFirstEntry();
        Consumer<Turn> upload = next.getValue().remove();
        if (!next.getValue().isEmpty()) {
            waiting.put(next.getKey(), next.getValue());
        }
        running++;
        long beganMs = clockMs.getAsLong();
        upload.accept(bytes -> ended(beganMs, bytes));
    }

    private synchronized void ended(long beganMs, long bytes) {
        paidMs = Math.max(paidMs, (double) beganMs) + 1_000.0 * bytes / bytesPerSecond;
        timer.accept(Math.max(0, (long) paidMs - clockMs.getAsLong()), this::free);
    }

    private synchronized void free() {
        running--;
        startNext();
    }
}
