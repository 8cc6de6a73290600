package io.hadron.gateway.records;

import io.hadron.gateway.route.ApiFailure;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits the partitions that requests work on at one time. Each one costs a call and its objects,
 * which the memory budget does not count. Thread-safe.
 */
final class PartitionTurns {
    private final int limit;
    private final Duration patience;

    /** Not fair, so that a narrow stream need not wait behind wide ones. */
    private final Semaphore free;

    PartitionTurns(int limit, Duration patience) {
        this.limit = limit;
        this.patience = patience;
        this.free = new Semaphore(limit);
    }

    <T> T run(int partitions, Supplier<T> work) throws InterruptedException {
        int share = Math.min(partitions, limit);
        if (!free.tryAcquire(share, patience.toNanos(), TimeUnit.NANOSECONDS)) {
            throw ApiFailure.overloaded(
                    "other HTTP requests are reading too many partitions",
                    "Try again later, or use another node.");
        }
        try {
            return work.get();
        } finally {
            free.release(share);
        }
    }
}
