package io.hadron.control.shard;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest batches of one partition, in memory: a growing ring buffer of consecutive batches.
 *
 * <p>The tail learns from its reads where readers and replicas stand, since many of them, such as
 * Kafka's consumers, have no state in the node. A read leaves a mark on its last batch, and the
 * read that continues there takes the mark away. A wrong mark only costs memory, or a read from
 * disk.
 *
 * <p>Shard thread only.
 */
public final class Tail {
    /** Starts small because most partitions are idle. */
    private static final int FIRST_ROOM = 2;

    /** A reader that is silent for this long counts as gone. */
    private static final long PATIENCE_SWEEPS = 30_000 / TailCache.SWEEP_MS;

    /** A lookup of a batch of this age is probably a retry, and later ones reach further back. */
    private static final long RETRY_SWEEPS = 2_000 / TailCache.SWEEP_MS;

    /** The log that a tail belongs to. */
    public interface Owner {
        /** Batches below this offset are committed, and on this node's disk. */
        long settledEnd();

        boolean isLeader();
    }

    private final TailCache cache;
    private @Nullable Owner owner;
    private @Nullable CachedBatch[] ring = new CachedBatch[FIRST_ROOM];
    private int head;
    private int size;

    /** Batches from this offset on were removed although the cache had room. */
    private long sweptFrom = Long.MAX_VALUE;

    /** Sweeps remove nothing before this time. */
    private long wantedUntil;

    Tail(TailCache cache) {
        this.cache = cache;
    }

    /** Lets sweeps remove batches. */
    public void ownedBy(Owner log) {
        owner = log;
    }

    /** Adds the next batch and takes over one reference to its payload. */
    public void add(StoredBatch batch) {
        if (size == ring.length) {
            grow();
        }
        CachedBatch entry = new CachedBatch(this, batch, cache.now());
        ring[(head + size) & (ring.length - 1)] = entry;
        size++;
        cache.added(entry);
    }

    /** The first offset in memory, or Long.MAX_VALUE if empty. */
    public long firstOffset() {
        return size == 0 ? Long.MAX_VALUE : at(0).baseOffset();
    }

    /** The offset after the last batch in memory, or Long.MIN_VALUE if empty. */
    public long endOffset() {
        return size == 0 ? Long.MIN_VALUE : at(size - 1).lastOffset() + 1;
    }

    /**
     * Returns consecutive batches, starting with the one that contains {@code from}. All end below
     * {@code end}. Returns at most {@code maxBytes}, but always at least one batch. The caller gets
     * a reference to each. Empty if {@code from} is not in memory.
     */
    public List<StoredBatch> read(long from, long end, int maxBytes) {
        if (from < firstOffset()) {
            return List.of();
        }
        List<StoredBatch> found = new ArrayList<>();
        int bytes = 0;
        for (int i = indexOf(from); i < size; i++) {
            StoredBatch batch = at(i);
            if (batch.lastOffset() >= end
                    || (bytes > 0 && bytes + batch.payload().size() > maxBytes)) {
                break;
            }
            batch.payload().retain();
            found.add(batch);
            bytes += batch.payload().size();
        }
        return found;
    }

    /** Notes a read that has got this many batches, and whose reader will want the next ones. */
    public void followed(long from, int batches) {
        int first = indexOf(from);
        for (int i = first - 1; i >= 0; i--) {
            CachedBatch before = entry(i);
            if (before.readers > 0) {
                before.readers--;
                break;
            } else if (!before.batch.control()) { // groups skip control batches without a read
                break;
            }
        }
        CachedBatch last = entry(first + batches - 1);
        last.readers++;
        last.readAt = cache.now();
    }

    /** Notes a read of one batch in memory, which no further read follows. */
    public void lookedUp(long offset) {
        if (cache.now() - entry(indexOf(offset)).addedAt >= RETRY_SWEEPS) {
            wantedUntil = cache.now() + PATIENCE_SWEEPS;
        }
    }

    /**
     * Notes a read that goes to disk. If a sweep is the cause, the tail grows to meet the reader.
     */
    public void missed(long offset) {
        if (offset >= sweptFrom && offset < firstOffset()) {
            wantedUntil = cache.now() + PATIENCE_SWEEPS;
        }
    }

    /** Removes all batches and frees their memory. */
    public void close() {
        cache.closed(this);
        while (size > 0) {
            displaceFirst();
        }
    }

    @Nullable CachedBatch first() {
        return ring[head];
    }

    /** Removes the first batch, whoever needs it. */
    void displaceFirst() {
        sweptFrom = Long.MAX_VALUE;
        removeFirst();
    }

    /** Removes the first batch, unless it or the next one is still needed. */
    boolean removeFirstIfPassed() {
        CachedBatch first = entry(0);
        if (owner == null
                || first.batch.lastOffset() >= owner.settledEnd()
                || (owner.isLeader() && isWanted(first))) {
            return false;
        }
        sweptFrom = Math.min(sweptFrom, first.batch.baseOffset());
        removeFirst();
        return true;
    }

    private boolean isWanted(CachedBatch first) {
        return cache.now() < wantedUntil
                || (first.readers > 0 && cache.now() - first.readAt < PATIENCE_SWEEPS);
    }

    private void removeFirst() {
        cache.removed(entry(0));
        ring[head] = null;
        head = (head + 1) & (ring.length - 1);
        size--;
        if (size == 0 && ring.length > FIRST_ROOM) {
            ring = new CachedBatch[FIRST_ROOM];
            head = 0;
        }
    }

    private int indexOf(long offset) {
        int low = 0;
        int high = size - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            StoredBatch batch = at(middle);
            if (batch.lastOffset() < offset) {
                low = middle + 1;
            } else if (batch.baseOffset() > offset) {
                high = middle - 1;
            } else {
                return middle;
            }
        }
        return low;
    }

    private StoredBatch at(int index) {
        return entry(index).batch;
    }

    private CachedBatch entry(int index) {
        CachedBatch batch = ring[(head + index) & (ring.length - 1)];
        if (batch == null) {
            throw new IllegalStateException("a batch is missing in the tail");
        }
        return batch;
    }

    private void grow() {
        @Nullable CachedBatch[] larger = new CachedBatch[ring.length * 2];
        for (int i = 0; i < size; i++) {
            larger[i] = entry(i);
        }
        ring = larger;
        head = 0;
    }
}
