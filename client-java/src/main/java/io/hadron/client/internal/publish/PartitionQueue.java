package io.hadron.client.internal.publish;

import io.hadron.client.Event;
import io.hadron.client.ReceiptCallback;
import io.hadron.proto.batch.RecordHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The queue between the application's threads and the event loop: the batch being filled, and full
 * batches not sent yet. The lock is held only while one record is copied. Any thread.
 */
final class PartitionQueue {
    /** The result of adding a record. */
    enum Append {
        /** The record was added to an existing batch. The event loop already knows of it. */
        ADDED,
        /** The record started a new batch. The event loop must check the queue soon. */
        BEGAN,
        /**
         * The record started a new batch because the previous one is full. The event loop must
         * check the queue now.
         */
        BEGAN_NEXT,
        /**
         * The record was not added, since the batch is full. The event loop must check the queue
         * now.
         */
        FULL,
        /**
         * The record was not added, since there is no memory. The event loop must check the queue,
         * which may have a full batch.
         */
        NO_ROOM,
        /** The record was not added, since the queue is closed. */
        CLOSED
    }

    /** The reason why a record goes to its partition. */
    enum Choice {
        /** The event names the partition, or the stream has only one. */
        NAMED,
        /** The partitioner chose the partition, based on the number of partitions. */
        BY_COUNT,
        /** The record may go to any partition. */
        ROAMS
    }

    private final BatchMemory memory;
    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<Batch> full = new ArrayDeque<>();
    private @Nullable Batch open;
    private boolean closed;
    private volatile boolean stuck;

    PartitionQueue(BatchMemory memory) {
        this.memory = memory;
    }

    /**
     * Adds a record.
     *
     * @param bytes size of a batch that is sure to hold the record
     * @param choice why the record goes to this partition. A record that may go to any partition
     *     does not start a new batch when the current one is full.
     */
    Append append(
            Event event,
            long timestamp,
            List<RecordHeader> headers,
            int bytes,
            Choice choice,
            ReceiptCallback callback) {
        boolean byCount = choice == Choice.BY_COUNT;
        lock.lock();
        try {
            if (closed) {
                return Append.CLOSED;
            }
            Batch batch = open;
            boolean next = batch != null;
            if (batch != null) {
                if (batch.append(event, timestamp, headers, byCount, callback)) {
                    return Append.ADDED;
                }
                full.addLast(batch);
                open = null;
                if (choice == Choice.ROAMS) {
                    return Append.FULL;
                }
            }
            batch = memory.tryTake(bytes);
            if (batch == null) {
                return Append.NO_ROOM;
            }
            batch.open(System.nanoTime());
            boolean added = false;
            try {
                added = batch.append(event, timestamp, headers, byCount, callback);
            } finally {
                if (!added) { // for instance because of an invalid header
                    memory.give(batch);
                }
            }
            if (!added) {
                throw new IllegalStateException("a batch of " + bytes + " bytes was too small");
            }
            open = batch;
            return next ? Append.BEGAN_NEXT : Append.BEGAN;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether a batch is being filled. The answer may be outdated at once. */
    boolean isFilling() {
        lock.lock();
        try {
            return open != null;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the batches are delayed because the partition has no working leader. */
    boolean isStuck() {
        return stuck;
    }

    void stuck(boolean value) {
        stuck = value;
    }

    boolean isEmpty() {
        lock.lock();
        try {
            return open == null && full.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the time at which the open batch got its first record; {@link Long#MIN_VALUE} = no
     * open batch.
     */
    long openedNanos() {
        lock.lock();
        try {
            return open == null ? Long.MIN_VALUE : open.openedNanos();
        } finally {
            lock.unlock();
        }
    }

    /** Returns when the oldest batch got its first record, or the present time if there is none. */
    long oldestNanos() {
        lock.lock();
        try {
            Batch oldest = full.isEmpty() ? open : full.getFirst();
            return oldest == null ? System.nanoTime() : oldest.openedNanos();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Removes and returns the oldest full batch.
     *
     * @param alsoOpen whether to take the batch being filled if there is no full one
     */
    @Nullable Batch take(boolean alsoOpen) {
        lock.lock();
        try {
            Batch batch = full.pollFirst();
            if (batch == null && alsoOpen) {
                batch = open;
                open = null;
            }
            return batch;
        } finally {
            lock.unlock();
        }
    }

    /** Marks the batch being filled as full. Returns the newest batch. */
    @Nullable Batch seal() {
        lock.lock();
        try {
            if (open != null) {
                full.addLast(open);
                open = null;
            }
            return full.peekLast();
        } finally {
            lock.unlock();
        }
    }

    /** Removes and returns the batches that got their first record before this time. */
    List<Batch> takeOlderThan(long nanos) {
        lock.lock();
        try {
            List<Batch> old = new ArrayList<>(0);
            while (!full.isEmpty() && full.getFirst().openedNanos() - nanos < 0) {
                old.add(full.pollFirst());
            }
            if (full.isEmpty() && open != null && open.openedNanos() - nanos < 0) {
                old.add(open);
                open = null;
            }
            return old;
        } finally {
            lock.unlock();
        }
    }

    /** Puts batches before all others. */
    void putFirst(List<Batch> batches) {
        lock.lock();
        try {
            for (int i = batches.size() - 1; i >= 0; i--) {
                full.addFirst(batches.get(i));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Refuses further records. */
    void close() {
        lock.lock();
        try {
            closed = true;
        } finally {
            lock.unlock();
        }
    }
}
