package io.hadron.storage.rocksdb;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;
import org.rocksdb.RocksDBException;

/**
 * Limits the speed of memtable flushes. At full speed, a flush delays every sync of a commit by
 * tens of milliseconds. Flushes therefore get about twice the rate of incoming data, which is
 * enough to finish before the next flush. The limit is lifted while memtables queue up.
 *
 * <p>Used by the thread of the {@link CommitWriter}; any thread may call {@link #lift()}.
 */
final class FlushPace implements AutoCloseable {
    private static final long MIB = 1L << 20;

    /** The lowest limit. Leaves room for syncs even if several nodes share a disk. */
    private static final long SLOWEST = 32 * MIB;

    private static final long UNLIMITED = 64 * 1024 * MIB;
    private static final long HEADROOM = 2;
    private static final long REFILL_MICROS = 10_000;
    private static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The limit follows the highest recent rate, which decays by this factor in each window. */
    private static final double MEMORY = 0.98;

    private final RateLimiter limiter =
            new RateLimiter(
                    UNLIMITED,
                    REFILL_MICROS,
                    10,
                    RateLimiterMode.WRITES_ONLY,
                    /* autoTune= */ false);
    private final LongSupplier nanoTime;
    private long windowStart;
    private long windowBytes;
    private double rate;
    private long limit = UNLIMITED;
    private volatile boolean lifted;

    /** Tells whether further memtables wait during a flush. */
    interface Backlog {
        boolean isThere() throws RocksDBException;
    }

    FlushPace(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.windowStart = nanoTime.getAsLong();
    }

    /** The limiter for the options of the database. */
    RateLimiter limiter() {
        return limiter;
    }

    /** Records the size of a commit. */
    void committed(long bytes, Backlog backlog) throws RocksDBException {
        windowBytes += bytes;
        long now = nanoTime.getAsLong();
        long nanos = now - windowStart;
        if (nanos < WINDOW_NANOS || lifted) {
            return;
        }
        double seen = windowBytes * 1e9 / nanos;
        rate = Math.max(seen, rate * Math.pow(MEMORY, (double) nanos / WINDOW_NANOS));
        windowStart = now;
        windowBytes = 0;
        set(backlog.isThere() ? UNLIMITED : Math.max(SLOWEST, (long) (HEADROOM * rate)));
    }

    private void set(long wanted) {
        if (Math.abs(wanted - limit) > limit / 8) {
            limit = wanted;
            limiter.setBytesPerSecond(wanted);
        }
    }

    /** Lifts the limit for good, for closing the store or flushing all data. */
    void lift() {
        lifted = true;
        limiter.setBytesPerSecond(UNLIMITED);
    }

    @Override
    public void close() {
        limiter.close();
    }
}
