package io.hadron.bench.sustain;

import io.hadron.bench.load.Latency;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Counts records and their latency, and cuts the counts into slices. Any thread may count. */
final class Meter {
    private static final int DIGITS = 3;
    private static final long LONGEST_MICROS = TimeUnit.MINUTES.toMicros(10);

    private final LongAdder records = new LongAdder();
    private final Recorder micros = new Recorder(LONGEST_MICROS, DIGITS);
    private final Histogram counted = new Histogram(LONGEST_MICROS, DIGITS);
    private final CompletableFuture<Void> failure = new CompletableFuture<>();
    private long reported;
    private int slices;

    /** Counts a record with its latency. */
    void addTimed(long takenNanos) {
        micros.recordValue(Math.clamp(takenNanos / 1000, 0, LONGEST_MICROS));
        add(1);
    }

    void add(long count) {
        records.add(count);
    }

    void fail(@Nullable Throwable error) {
        if (error != null) {
            failure.completeExceptionally(error);
        }
    }

    boolean hasFailed() {
        return failure.isDone();
    }

    long records() {
        return records.sum();
    }

    /** Waits until a time of {@link System#nanoTime}. Throws as soon as the load has failed. */
    void await(long deadline) throws InterruptedException {
        try {
            failure.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the load failed: " + e.getCause(), e);
        } catch (TimeoutException e) {
            // Nothing has failed.
        }
    }

    Slice cut(double seconds) {
        Histogram latest = micros.getIntervalHistogram();
        if (++slices > Slice.WARM_UP) {
            counted.add(latest);
        }
        return slice(latest, seconds);
    }

    /** Cuts a slice that is not one of the fifths. */
    Slice skip(double seconds) {
        return slice(micros.getIntervalHistogram(), seconds);
    }

    private Slice slice(Histogram latest, double seconds) {
        long count = records() - reported;
        reported += count;
        return new Slice(count, seconds, Latency.of(latest), Latency.of(counted));
    }
}
