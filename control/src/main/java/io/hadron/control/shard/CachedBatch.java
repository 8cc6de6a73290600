package io.hadron.control.shard;

import org.jspecify.annotations.Nullable;

/** A batch in its {@link Tail}, and in the list of all batches of the {@link TailCache}. */
final class CachedBatch {
    final Tail tail;
    final StoredBatch batch;

    /** Times are counted in sweeps of the cache. */
    final long addedAt;

    /** Readers and replicas whose last read has ended with this batch. */
    int readers;

    long readAt;
    @Nullable CachedBatch older;
    @Nullable CachedBatch newer;

    CachedBatch(Tail tail, StoredBatch batch, long addedAt) {
        this.tail = tail;
        this.batch = batch;
        this.addedAt = addedAt;
    }
}
