package io.hadron.server.gateway;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the memory that HTTP requests hold. The last sixteenth is kept for small reservations, so
 * that large uploads cannot lock the console or a settlement out.
 */
public final class MemoryBudget {
    private static final long SMALL_BYTES = 64 << 10;

    private final long limit;
    private final AtomicLong used = new AtomicLong();

    public MemoryBudget(long limit) {
        this.limit = limit;
    }

    /** Returns false, and takes nothing, if there is no room. */
    public boolean tryReserve(long bytes) {
        long room = mostUsedBefore(bytes);
        return used.getAndUpdate(now -> now <= room ? now + bytes : now) <= room;
    }

    public boolean hasRoom(long bytes) {
        return used.get() <= mostUsedBefore(bytes);
    }

    private long mostUsedBefore(long bytes) {
        return (bytes <= SMALL_BYTES ? limit : limit - limit / 16) - bytes;
    }

    public void release(long bytes) {
        used.addAndGet(-bytes);
    }

    public long used() {
        return used.get();
    }

    public long limit() {
        return limit;
    }
}
