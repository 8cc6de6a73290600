package io.hadron.worker.file;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps open files between turns, since a compressed file cannot seek. Thread-safe. */
final class RestingCursors implements AutoCloseable {
    private static final Duration KEPT = Duration.ofMinutes(1);

    /**
     * A task may wait minutes for its next turn here. Without its cursor it would never reach a far
     * checkpoint.
     */
    private static final Duration COSTLY_KEPT = Duration.ofHours(1);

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
        closeOld(System.nanoTime());
    }

    synchronized void closeOld(long nowNanos) {
        for (Iterator<Resting> all = oldestFirst.values().iterator(); all.hasNext(); ) {
            Resting resting = all.next();
            FileCursor cursor = resting.cursor();
            long rested = nowNanos - resting.sinceNanos();
            if (oldestFirst.size() > capacity
                    || rested > (cursor.isCostly() ? COSTLY_KEPT : KEPT).toNanos()) {
                all.remove();
                cursor.close();
            } else if (rested > KEPT.toNanos()) {
                cursor.releaseFile();
            }
        }
        if (!oldestFirst.isEmpty() && !sweepDue) {
            sweepDue = true;
            CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS).execute(this::sweep);
        }
    }

    private synchronized void sweep() {
        sweepDue = false;
        closeOld(System.nanoTime());
    }

    @Override
    public synchronized void close() {
        capacity = 0;
        closeOld(System.nanoTime());
    }
}
