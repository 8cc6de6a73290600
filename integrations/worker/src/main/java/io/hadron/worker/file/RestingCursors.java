package io.hadron.worker.file;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps open files between turns, since a compressed file cannot seek. Thread-safe. */
final class RestingCursors implements AutoCloseable {
    private static final Duration KEPT = Duration.ofMinutes(1);

    private record Resting(FileCursor cursor, long sinceNanos) {}

    private final LinkedHashMap<String, Resting> oldestFirst = new LinkedHashMap<>();
    private int capacity;
    private boolean sweepDue;

    RestingCursors(int capacity) {
        this.capacity = capacity;
    }

    synchronized @Nullable FileCursor take(String split) {
        Resting resting = oldestFirst.remove(split);
        return resting == null ? null : resting.cursor();
    }

    synchronized void put(String split, FileCursor cursor) {
        Resting replaced = oldestFirst.putLast(split, new Resting(cursor, System.nanoTime()));
        if (replaced != null) {
            replaced.cursor().close();
        }
        closeOld();
    }

    private void closeOld() {
        long now = System.nanoTime();
        while (!oldestFirst.isEmpty()
                && (oldestFirst.size() > capacity
                        || now - oldestFirst.firstEntry().getValue().sinceNanos()
                                > KEPT.toNanos())) {
            oldestFirst.pollFirstEntry().getValue().cursor().close();
        }
        if (!oldestFirst.isEmpty() && !sweepDue) {
            sweepDue = true;
            CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS).execute(this::sweep);
        }
    }

    private synchronized void sweep() {
        sweepDue = false;
        closeOld();
    }

    @Override
    public synchronized void close() {
        capacity = 0;
        closeOld();
    }
}
