package io.hadron.client.internal.publish;

import io.hadron.proto.batch.BatchCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The memory of a publisher. Batches of the usual size are reused, the newest first, since its
 * memory is likely cached. Larger batches hold single large records. The total stays below the
 * limit, except for one record at a time that is larger than the limit itself. A batch counts with
 * its capacity, so it can grow without asking. Any thread.
 */
final class BatchMemory {
    /** Free batches that were not needed for this long give their memory back. */
    static final long SHRINK_MS = 10_000;

    private static final int KEPT_BYTES = 32 << 10;

    private final Executor later;
    private final int batchBytes;
    private final long limit;
    private final BatchCodec codec;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition room = lock.newCondition();
    private final ArrayDeque<Batch> free = new ArrayDeque<>();
    private long freeBytes;
    private long usedBytes;

    /** Size of the one batch that is larger than the limit itself; 0 = none. */
    private long oversizeBytes;

    private boolean closed;
    private boolean shrinking;

    /**
     * @param later runs a task after {@link #SHRINK_MS}
     */
    BatchMemory(int batchBytes, long limit, BatchCodec codec, Executor later) {
        this.later = later;
        this.batchBytes = batchBytes;
        this.limit = limit;
        this.codec = codec;
    }

    int batchBytes() {
        return batchBytes;
    }

    long usedBytes() {
        lock.lock();
        try {
            return usedBytes + oversizeBytes;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns an empty batch of at least this size.
     *
     * @return null if there is not enough memory now
     */
    @Nullable Batch tryTake(int bytes) {
        lock.lock();
        try {
            int size = Math.max(bytes, batchBytes);
            if (!fits(size)) {
                return null;
            }
            Batch batch = size == batchBytes ? free.pollLast() : null;
            if (batch != null) {
                freeBytes -= batch.capacity();
            } else {
                trim(size);
                batch = new Batch(size, bytes, codec);
            }
            if (isOversize(size)) {
                oversizeBytes += batch.capacity();
            } else {
                usedBytes += batch.capacity();
            }
            return batch;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns an empty batch of at least this size, even above the limit. For records moved from
     * another batch, whose memory is returned soon: the event loop must not wait for memory.
     */
    Batch takeBeyondLimit(int bytes) {
        Batch usual = tryTake(bytes);
        if (usual != null) {
            return usual;
        }
        lock.lock();
        try {
            int size = Math.max(bytes, batchBytes);
            Batch batch = new Batch(size, bytes, codec);
            if (isOversize(size)) {
                oversizeBytes += batch.capacity();
            } else {
                usedBytes += batch.capacity();
            }
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private boolean fits(int size) {
        return isOversize(size) ? oversizeBytes == 0 : usedBytes + size <= limit;
    }

    private boolean isOversize(int size) {
        return size > limit;
    }

    private void trim(int size) {
        while (usedBytes + freeBytes + size > limit && !free.isEmpty()) {
            Batch batch = free.pollFirst();
            freeBytes -= batch.capacity();
            batch.free();
        }
    }

    /**
     * Waits until there may be memory for a batch of this size.
     *
     * @return false if the time is over
     */
    boolean awaitRoom(int bytes, long deadlineNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            int size = Math.max(bytes, batchBytes);
            while (!fits(size) && !closed) {
                long left = deadlineNanos - System.nanoTime();
                if (left <= 0 || !(room.await(left, TimeUnit.NANOSECONDS) || fits(size))) {
                    return false;
                }
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Returns a finished batch. */
    void give(Batch batch) {
        lock.lock();
        try {
            if (isOversize(batch.capacity())) {
                oversizeBytes -= batch.capacity();
            } else {
                usedBytes -= batch.capacity();
            }
            boolean usual = batch.capacity() == batchBytes;
            if (closed || !usual || !batch.isAlone()) {
                batch.free();
            } else {
                free.addLast(batch);
                freeBytes += batch.capacity();
                shrinkLater();
            }
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void shrinkLater() {
        if (!shrinking) {
            shrinking = true;
            later.execute(this::shrink);
        }
    }

    private void shrink() {
        List<Batch> surplus = new ArrayList<>();
        lock.lock();
        try {
            shrinking = false;
            long keptBytes = 0;
            for (int left = free.size(); left > 0; left--) {
                Batch batch = free.removeLast();
                if (batch.takeWasNeeded() || keptBytes + batch.allocatedBytes() <= KEPT_BYTES) {
                    keptBytes += batch.allocatedBytes();
                    free.addFirst(batch);
                } else {
                    freeBytes -= batch.capacity();
                    surplus.add(batch);
                }
            }
            if (keptBytes > KEPT_BYTES) {
                shrinkLater();
            }
        } finally {
            lock.unlock();
        }
        surplus.forEach(Batch::free);
    }

    void close() {
        lock.lock();
        try {
            closed = true;
            free.forEach(Batch::free);
            free.clear();
            freeBytes = 0;
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
