package io.hadron.control.log;

import io.hadron.control.shard.Shard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports commits to the owner of a log. While replicas read from disk to catch up, reports are
 * delayed: clients that wait for them send less, which leaves disk time to the replicas. The commit
 * itself is never delayed, and reports keep their order. Shard thread only.
 */
final class CommitNews {
    /** The longest delay of a report. */
    static final long LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Shorter delays are not worth a timer. */
    private static final long SHORTEST_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A new measurement counts for 1/4 of the moving average. */
    private static final long SMOOTHING = 4;

    private record Held(long dueNanos, Runnable news) {}

    private final LogListener listener;
    private final Shard shard;
    private final DiskReads copies;
    private final LongSupplier nanoTime;

    /** Null until the first delay, which most logs never have. */
    private @Nullable Deque<Held> held;

    private boolean scheduled;

    /** End offset and time of the append whose commit is being timed; an end of 0 means none. */
    private long timedEnd;

    private long timedAtNanos;

    /** Moving average of the time from append to commit; 0 if this log does not lead. */
    private long tookNanos;

    /**
     * @param copies tells how long to delay reports
     */
    CommitNews(LogListener listener, Shard shard, DiskReads copies, LongSupplier nanoTime) {
        this.listener = listener;
        this.shard = shard;
        this.copies = copies;
        this.nanoTime = nanoTime;
    }

    /** A client's batch was appended; its commit is timed unless another one is being timed. */
    void appended(long end) {
        if (timedEnd == 0) {
            timedEnd = end;
            timedAtNanos = nanoTime.getAsLong();
        }
    }

    /** Reports that everything below this offset is committed. */
    void committed(long end) {
        if (timedEnd > 0 && end >= timedEnd) {
            long took = nanoTime.getAsLong() - timedAtNanos;
            tookNanos += (took - tookNanos) / SMOOTHING;
            timedEnd = 0;
        }
        tell(() -> listener.committed(end));
    }

    /** Reports that everything below this offset is durable on every replica. */
    void durableOnAll(long end) {
        tell(() -> listener.durableOnAll(end));
    }

    private void tell(Runnable news) {
        long wait = tookNanos == 0 ? 0 : (long) (copies.pressure() * tookNanos);
        if (first() == null && wait < SHORTEST_NANOS) {
            news.run();
        } else {
            if (held == null) {
                held = new ArrayDeque<>();
            }
            held.add(new Held(nanoTime.getAsLong() + Math.min(wait, LONGEST_NANOS), news));
            schedule();
        }
    }

    /** Delivers all delayed reports at once, because the term ends. */
    void tellAll() {
        timedEnd = 0;
        tookNanos = 0;
        while (held != null && !held.isEmpty()) {
            held.remove().news.run();
        }
    }

    private @Nullable Held first() {
        return held == null ? null : held.peek();
    }

    private void schedule() {
        Held first = first();
        if (first != null && !scheduled) {
            scheduled = true;
            long nanos = first.dueNanos - nanoTime.getAsLong();
            shard.schedule(Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos)), this::due);
        }
    }

    private void due() {
        scheduled = false;
        long now = nanoTime.getAsLong() + SHORTEST_NANOS;
        while (held != null && !held.isEmpty() && held.element().dueNanos - now <= 0) {
            held.remove().news.run();
        }
        schedule();
    }
}
