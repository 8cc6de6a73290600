package io.hadron.control.shard;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the heap for the open instances of all pipelines and the waiting messages of all groups on
 * a node, followers included. The last eighth is kept for pipelines that hold little, so a stuck
 * one does not stop the others. Any thread.
 */
public final class BacklogMemory {
    /** Within the last eighth, a pipeline may hold this fraction of the free bytes. */
    private static final int SHARE = 16;

    private final AtomicLong used = new AtomicLong();
    private final AtomicLong pipelines = new AtomicLong();

    /** Counts a change of the bytes that a replica holds. */
    public void add(long bytes) {
        if (bytes != 0) {
            used.addAndGet(bytes);
        }
    }

    /** Returns the bytes that a pipeline may add, given the bytes that it holds. */
    public long room(long heapBytes, long ownBytes) {
        long limit = heapBytes / 16 * 7;
        long free = limit - used.get();
        return Math.max(0, Math.max(free - limit / 8, (free - SHARE * ownBytes) / (SHARE + 1)));
    }

    /** Counts a change of the number of pipelines on the replicas of the node. */
    public void addPipelines(int count) {
        if (count != 0) {
            pipelines.addAndGet(count);
        }
    }

    /** Returns the equal part of these bytes for one pipeline on one partition. */
    public long part(long bytes) {
        return bytes / Math.max(1, pipelines.get());
    }
}
