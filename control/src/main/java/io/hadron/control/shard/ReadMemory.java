package io.hadron.control.shard;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of a node for batches that are kept between deliveries. Above the limit a batch
 * is not kept, and is read again. So an idle group never blocks another one. Any thread.
 */
public final class ReadMemory {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    public ReadMemory(long limitBytes) {
        this.limit = limitBytes;
    }

    /** Reserves bytes if the limit allows. */
    public boolean tryTake(long bytes) {
        if (used.addAndGet(bytes) <= limit) {
            return true;
        }
        used.addAndGet(-bytes);
        return false;
    }

    public void giveBack(long bytes) {
        used.addAndGet(-bytes);
    }
}
