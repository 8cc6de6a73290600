package io.hadron.control.shard;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the newest batches of a shard's partitions in memory, in the format of the network. All
 * partitions share one budget: when it is exceeded, the oldest batch of the shard is removed,
 * whichever partition it belongs to. Readers that keep up never read from disk.
 *
 * <p>Within the budget, sweeps remove the batches that are a few seconds old, and that readers and
 * replicas have passed. Sweeps are also the clock of the cache. A nearly empty cache has none, so
 * it never wakes an idle shard.
 *
 * <p>Shard thread only. Payloads are reference counted.
 */
public final class TailCache {
    static final long SWEEP_MS = 250;

    /** Covers a fail-over, and the first two retries of a message with the default back-off. */
    private static final long YOUNG_SWEEPS = 4_000 / SWEEP_MS;

    /** Sweeps leave 1/16 of the budget filled, so slow streams stay in memory for long. */
    private static final int KEPT_FRACTION = 16;

    /** Keeps a sweep short when a stalled reader gives up many small batches at once. */
    private static final int BATCHES_PER_SWEEP = 4_096;

    /**
     * Estimated memory per batch in addition to its bytes, so that many small batches are limited
     * too.
     */
    private static final int OVERHEAD_BYTES = 512;

    private final long budgetBytes;
    private final Executor afterPause;

    /** Tails whose first batch was still needed when a sweep came to it. */
    private final Set<Tail> held = new LinkedHashSet<>();

    private @Nullable CachedBatch oldest;
    private @Nullable CachedBatch newest;

    /** The oldest batch that no sweep has come to. */
    private @Nullable CachedBatch unswept;

    private long bytes;
    private long sweeps;
    private boolean sweepQueued;

    /**
     * @param afterPause runs a task on the shard after {@link #SWEEP_MS}
     */
    TailCache(long budgetBytes, Executor afterPause) {
        this.budgetBytes = budgetBytes;
        this.afterPause = afterPause;
    }

    /** Creates an empty tail for one partition. */
    public Tail open() {
        return new Tail(this);
    }

    /** Bytes in use, including overhead. */
    public long bytes() {
        return bytes;
    }

    long now() {
        return sweeps;
    }

    void added(CachedBatch entry) {
        entry.older = newest;
        if (newest == null) {
            oldest = entry;
        } else {
            newest.newer = entry;
        }
        newest = entry;
        if (unswept == null) {
            unswept = entry;
        }
        bytes += entry.batch.payload().size() + OVERHEAD_BYTES;
        shrinkTo(budgetBytes);
        queueSweep();
    }

    void removed(CachedBatch entry) {
        if (entry.equals(unswept)) {
            unswept = entry.newer;
        }
        if (entry.older == null) {
            oldest = entry.newer;
        } else {
            entry.older.newer = entry.newer;
        }
        if (entry.newer == null) {
            newest = entry.older;
        } else {
            entry.newer.older = entry.older;
        }
        // A dead entry in the old generation would keep all later ones from a young collection.
        entry.older = null;
        entry.newer = null;
        bytes -= entry.batch.payload().size() + OVERHEAD_BYTES;
        entry.batch.payload().release();
    }

    void closed(Tail tail) {
        held.remove(tail);
    }

    public void clear() {
        shrinkTo(0);
    }

    private void shrinkTo(long limit) {
        while (bytes > limit && oldest != null) {
            oldest.tail.displaceFirst();
        }
    }

    private boolean hasSurplus() {
        return bytes > budgetBytes / KEPT_FRACTION;
    }

    private void queueSweep() {
        if (!sweepQueued && hasSurplus()) {
            sweepQueued = true;
            afterPause.execute(this::sweep);
        }
    }

    private void sweep() {
        sweepQueued = false;
        sweeps++;
        sweepHeld();
        for (int left = BATCHES_PER_SWEEP; left > 0 && hasSurplus(); left--) {
            CachedBatch entry = unswept;
            if (entry == null || !isOld(entry)) {
                break;
            }
            unswept = entry.newer;
            if (!entry.equals(entry.tail.first()) || !entry.tail.removeFirstIfPassed()) {
                held.add(entry.tail);
            }
        }
        queueSweep();
    }

    private void sweepHeld() {
        int left = BATCHES_PER_SWEEP;
        for (var tails = held.iterator(); tails.hasNext(); ) {
            Tail tail = tails.next();
            while (left > 0 && hasSurplus() && isOld(tail.first()) && tail.removeFirstIfPassed()) {
                left--;
            }
            if (!isOld(tail.first())) {
                tails.remove();
            }
        }
    }

    private boolean isOld(@Nullable CachedBatch entry) {
        return entry != null && sweeps - entry.addedAt > YOUNG_SWEEPS;
    }
}
