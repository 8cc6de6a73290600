package io.hadron.operations.page;

import io.hadron.client.ReadMemory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The time, the reading and the memory that one page may use. */
public final class Effort {
    private static final long MOST_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long MOST_READ_BYTES = 64L << 20;
    private static final long MOST_HELD_BYTES = 8L << 20;

    /** A larger batch gets less room for a copy, since idle publishers keep part of the memory. */
    private static final long MOST_WITH_COPY_BYTES = 20L << 20;

    private static final int HOLD_RETRIES = 100;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ReadMemory memory;
    private final LongSupplier nanoClock;
    private final BooleanSupplier wanted;
    private final long begunNanos;
    private long readBytes;
    private long heldBytes;

    /**
     * Starts the clock.
     *
     * @param memory pays for the records of the page too. The caller frees their part
     * @param wanted turns false when nobody waits for the page any more
     */
    public Effort(ReadMemory memory, LongSupplier nanoClock, BooleanSupplier wanted) {
        this.memory = memory;
        this.nanoClock = nanoClock;
        this.wanted = wanted;
        this.begunNanos = nanoClock.getAsLong();
    }

    /**
     * Returns the memory for batches. It leaves room for a copy, or parallel pages would each hold
     * a batch and none could finish.
     */
    ReadMemory memory() {
        return new ReadMemory() {
            @Override
            public int largestBatch() {
                return memory.largestBatch();
            }

            @Override
            public int largestUnpacked(int packedBytes) {
                return memory.largestUnpacked(packedBytes);
            }

            @Override
            public boolean tryTake(long bytes) {
                long copy =
                        Math.clamp(
                                MOST_WITH_COPY_BYTES - bytes, 0, Math.min(bytes, MOST_HELD_BYTES));
                boolean taken = memory.tryTake(bytes + copy);
                memory.give(taken ? copy : 0);
                return taken;
            }

            @Override
            public void give(long bytes) {
                memory.give(bytes);
            }
        };
    }

    void read(long bytes) {
        readBytes += bytes;
    }

    /** Waits a little for the memory of a page's first record. */
    boolean tryHold(long bytes) {
        boolean taken = memory.tryTake(bytes);
        for (int i = 0; !taken && heldBytes == 0 && i < HOLD_RETRIES && isWanted(); i++) {
            LockSupport.parkNanos(RETRY_NANOS);
            taken = memory.tryTake(bytes);
        }
        heldBytes += taken ? bytes : 0;
        return taken;
    }

    void release(long bytes) {
        heldBytes -= bytes;
        memory.give(bytes);
    }

    /** Returns the part of the page's memory for each of so many ranges. */
    static long shareOf(int ranges) {
        return MOST_HELD_BYTES / 2 / ranges;
    }

    boolean isFull() {
        return heldBytes >= MOST_HELD_BYTES;
    }

    boolean isWanted() {
        return wanted.getAsBoolean();
    }

    boolean isSpent() {
        return readBytes >= MOST_READ_BYTES || nanoClock.getAsLong() - begunNanos >= MOST_NANOS;
    }
}
