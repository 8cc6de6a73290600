package io.hadron.gateway.records;

import io.hadron.client.ReadMemory;
import io.hadron.server.gateway.MemoryBudget;
import java.time.Duration;

/**
 * The memory that one request reads into. It comes from the node's budget, and closing returns all
 * of it. Thread-safe.
 */
public final class ReadBuffers implements ReadMemory, AutoCloseable {
    /** Holds a record of 8 MiB with its framing. */
    private static final int LARGEST_BATCH = 9 << 20;

    /** Holds 16 MiB with their framing, and fits an event stream beside the idle publishers. */
    private static final int LARGEST_UNPACKED = (16 << 20) + (64 << 10);

    private final MemoryBudget budget;
    private final long ceiling;
    private final long fullBytes;
    private long heldBytes;
    private long refusedNanos;
    private boolean refused;
    private boolean closed;

    /** Creates the memory of a short request. */
    public ReadBuffers(MemoryBudget budget) {
        this(budget, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private ReadBuffers(MemoryBudget budget, long ceiling, long fullBytes) {
        this.budget = budget;
        this.ceiling = ceiling;
        this.fullBytes = fullBytes;
    }

    /**
     * Creates the memory of an event stream. It takes its team to 3/4 of the budget at most, so
     * slow followers cannot lock publishers out.
     *
     * @param fullBytes nothing is added to this much
     */
    public static ReadBuffers ofEventStream(MemoryBudget budget, long fullBytes) {
        return new ReadBuffers(budget, budget.limit() / 4 * 3, fullBytes);
    }

    @Override
    public int largestBatch() {
        return LARGEST_BATCH;
    }

    /** Both forms share the room, so the 16 MiB that Kafka's producers may pack into 1 MiB fit. */
    @Override
    public int largestUnpacked(int packedBytes) {
        return Math.min(LARGEST_UNPACKED, 2 * LARGEST_BATCH - packedBytes);
    }

    @Override
    public synchronized boolean tryTake(long bytes) {
        boolean taken =
                !closed
                        && heldBytes < fullBytes
                        && budget.held() + bytes <= ceiling
                        && budget.tryReserve(bytes);
        heldBytes += taken ? bytes : 0;
        refusedNanos = taken || refused ? refusedNanos : System.nanoTime();
        refused = !taken;
        return taken;
    }

    @Override
    public synchronized void give(long bytes) {
        if (!closed) {
            heldBytes -= bytes;
            budget.release(bytes);
        }
    }

    /** Returns true if every attempt has failed for this long. */
    synchronized boolean hasStarved(Duration time) {
        return refused && System.nanoTime() - refusedNanos >= time.toNanos();
    }

    @Override
    public synchronized void close() {
        give(heldBytes);
        closed = true;
    }
}
