package io.hadron.storage.rocksdb;

import io.hadron.storage.StoreWrite;
import io.hadron.storage.StoreWrite.Haste;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The writes that wait for the {@link CommitWriter}. Decides when a commit begins. Any thread adds,
 * the writer takes.
 */
final class WriteQueue {
    private static final long FOLLOWER_NANOS = 200_000;

    /** This many patient writes are worth a sync of their own. */
    static final int PATIENT_WRITES = 64;

    private static final long MEMORY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum Writer {
        BUSY,
        /** Wakes by itself when the patience is over. */
        LINGERS,
        RESTS
    }

    private final Queue<StoreWrite> writes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger patient = new AtomicInteger();
    private final Thread thread;
    private final long patienceNanos;
    private final BooleanSupplier hasOtherWork;
    private volatile Writer writer = Writer.BUSY;
    private long lastPatientNanos = System.nanoTime() - MEMORY_NANOS;

    /**
     * @param patienceNanos the time after a commit in which patient writes begin no further one. A
     *     store that has rested for longer expects no company for them
     */
    WriteQueue(Thread thread, long patienceNanos, BooleanSupplier hasOtherWork) {
        this.thread = thread;
        this.patienceNanos = patienceNanos;
        this.hasOtherWork = hasOtherWork;
    }

    void add(StoreWrite write) {
        writes.add(write);
        boolean waits =
                write.haste() == Haste.PATIENT && patient.incrementAndGet() < PATIENT_WRITES;
        if (!waits || writer == Writer.RESTS) {
            wake();
        }
    }

    void wake() {
        if (writer != Writer.BUSY) {
            writer = Writer.BUSY;
            LockSupport.unpark(thread);
        }
    }

    /** Waits until the next commit is due, or until the writer has other work. */
    void await() {
        long start = System.nanoTime();
        // Without patient writes, a time limit would only cost a wake.
        boolean expected = start - lastPatientNanos < MEMORY_NANOS;
        for (long left = patienceNanos; ; left = patienceNanos - (System.nanoTime() - start)) {
            boolean lingers = left > 0 && (expected || !writes.isEmpty());
            writer = lingers ? Writer.LINGERS : Writer.RESTS;
            if (hasOtherWork.getAsBoolean() || (left > 0 ? isUrgent() : !writes.isEmpty())) {
                writer = Writer.BUSY;
                return;
            }
            if (lingers) {
                LockSupport.parkNanos(this, left);
            } else if (writes.isEmpty()) {
                LockSupport.park(this);
            }
        }
    }

    private boolean isUrgent() {
        if (writes.isEmpty()) {
            return false;
        }
        for (StoreWrite write : writes) {
            if (write.haste() != Haste.PATIENT) {
                return true;
            }
        }
        return patient.get() >= PATIENT_WRITES;
    }

    /** Waits briefly for a write that was announced. */
    void awaitFollower() {
        writer = Writer.LINGERS;
        if (!isUrgent()) {
            LockSupport.parkNanos(this, FOLLOWER_NANOS);
        }
        writer = Writer.BUSY;
    }

    @Nullable StoreWrite poll() {
        StoreWrite write = writes.poll();
        if (write != null && write.haste() == Haste.PATIENT) {
            patient.decrementAndGet();
            lastPatientNanos = System.nanoTime();
        }
        return write;
    }
}
