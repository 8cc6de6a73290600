package io.hadron.client.internal.consume;

import io.hadron.client.HadronException;
import io.hadron.proto.batch.BatchCodec;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Buffers pushes until the application takes their messages. The thread that takes a message
 * decodes it. Any thread; the lock also guards the fields of subclasses.
 *
 * @param <P> a push
 * @param <M> a message
 */
abstract class PushInbox<P, M> {
    final ReentrantLock lock = new ReentrantLock();
    final ArrayDeque<P> pushes = new ArrayDeque<>();
    final BatchCodec codec = new BatchCodec();
    @Nullable HadronException ended;
    private final Condition changed = lock.newCondition();
    private final Runnable wakeForArrived = this::wakeForArrived;
    private int waiters;

    /** Messages whose wake is queued on the event loop. */
    private long arrived;

    /** Returns the next message or null, under the lock. Throws once the inbox has ended. */
    abstract @Nullable M poll();

    /** Drops the buffered messages, under the lock. */
    void clear() {
        pushes.clear();
    }

    /** Wakes one waiting thread per message. Call it under the lock. */
    final void wake(int messages) {
        for (int i = Math.min(messages, waiters); i > 0; i--) {
            changed.signal();
        }
    }

    /**
     * As {@link #wake}, after the event loop has read all that has arrived. A thread that woke for
     * each push would take the messages of many partitions one by one.
     */
    final void wakeAfterRead(Executor loop, int messages) {
        if (waiters > 0) {
            if (arrived == 0) {
                loop.execute(wakeForArrived);
            }
            arrived += messages;
        }
    }

    private void wakeForArrived() {
        lock.lock();
        try {
            wake((int) Math.min(arrived, Integer.MAX_VALUE));
            arrived = 0;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for a message.
     *
     * @return null if the time is over
     * @throws HadronException the reason why the inbox ended
     */
    final @Nullable M take(long deadlineNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (true) {
                M next = poll();
                if (next != null) {
                    return next;
                }
                long left = deadlineNanos - System.nanoTime();
                if (left <= 0) {
                    return null;
                }
                waiters++;
                try {
                    long unused = changed.awaitNanos(left);
                } finally {
                    waiters--;
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends the inbox. All current and later calls of {@link #take} fail with the first reason
     * given.
     */
    final void end(HadronException why) {
        lock.lock();
        try {
            if (ended == null) {
                ended = why;
                clear();
                codec.close();
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }
}
