package io.hadron.gateway.insight;

import io.hadron.client.HadronException;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The answer to one question, which one caller at a time builds for all. Thread-safe. */
final class SharedAnswer {
    private static final Duration LONGEST_STALE = Duration.ofSeconds(10);

    /**
     * @param tag the ETag; empty = none
     * @param life the time for which later callers get this answer too
     */
    record Built(Report<byte[]> report, String tag, Duration life) {}

    private record Kept(Built built, long version, long begunNanos, long endedNanos) {}

    private final LongSupplier clock;
    private final ReentrantLock building = new ReentrantLock();
    private volatile @Nullable Kept kept;
    private @Nullable RuntimeException outage;
    private long outageNanos;

    SharedAnswer(LongSupplier clock) {
        this.clock = clock;
    }

    /**
     * Returns an answer that is within its life and of this schema version, or that was begun after
     * this call.
     */
    Built get(long version, Supplier<Built> build) throws InterruptedException {
        long askedNanos = clock.getAsLong();
        Kept known = kept;
        // While a node is down a build takes seconds, and only its own caller should wait.
        if (known != null
                && serves(known, version, building.isLocked() ? LONGEST_STALE : Duration.ZERO)) {
            return known.built;
        }
        building.lockInterruptibly();
        try {
            known = kept;
            if (known != null
                    && (known.begunNanos - askedNanos > 0
                            || serves(known, version, Duration.ZERO))) {
                return known.built;
            }
            if (outage != null && outageNanos - askedNanos > 0) {
                throw outage;
            }
            return rebuild(version, build);
        } finally {
            building.unlock();
        }
    }

    private boolean serves(Kept known, long version, Duration grace) {
        Duration life = known.built.life;
        return known.version == version
                && life.isPositive()
                && clock.getAsLong() - known.endedNanos < life.plus(grace).toNanos();
    }

    private Built rebuild(long version, Supplier<Built> build) {
        long begunNanos = clock.getAsLong();
        try {
            Built built = build.get();
            kept = new Kept(built, version, begunNanos, clock.getAsLong());
            return built;
        } catch (OperationFailure | HadronException e) {
            // Other failures may concern only this caller.
            FailureKind kind =
                    e instanceof OperationFailure own
                            ? own.kind()
                            : FailureKind.of((HadronException) e);
            outage = kind == FailureKind.UNAVAILABLE ? e : null;
            outageNanos = clock.getAsLong();
            kept = null;
            throw e;
        }
    }

    long bytes() {
        Kept known = kept;
        return known == null ? 0 : known.built.report.json().length;
    }
}
