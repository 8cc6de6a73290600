package io.hadron.worker;

import io.hadron.client.HadronException;
import io.hadron.worker.report.Scrubber;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A step that a worker repeats on a thread of its own, whatever its failures. */
final class Duty {
    private static final Logger LOG = LoggerFactory.getLogger("io.hadron.worker");

    private final String what;
    private final Duration interval;
    private final Scrubber scrubber;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CompletableFuture<Boolean> first = new CompletableFuture<>();
    private volatile @Nullable Thread thread;
    private volatile long succeededNanos;
    private volatile String problem = "the worker is starting";

    /** The text names the step in the log, as in "reading the documents". */
    Duty(String what, Duration interval, Scrubber scrubber) {
        this.what = what;
        this.interval = interval;
        this.scrubber = scrubber;
    }

    /** The last step runs once, after {@link #stop}. */
    void start(String name, Runnable step, Runnable last) {
        thread =
                Thread.ofPlatform()
                        .name(name)
                        .daemon()
                        .start(() -> {
                            try {
                                do {
                                    attempt(step);
                                } while (!stopped.await(interval.toNanos(), TimeUnit.NANOSECONDS));
                                attempt(last);
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                            }
                        });
    }

    private void attempt(Runnable step) {
        try {
            step.run();
            succeededNanos = System.nanoTime();
            if (!problem.isEmpty() && first.isDone() && stopped.getCount() > 0) {
                LOG.warn("{} works again", what);
            }
            problem = "";
            first.complete(true);
        } catch (RuntimeException e) {
            String now = what + " has failed: " + scrubber.describe(e);
            boolean temporary = e instanceof HadronException known && known.retryable();
            if ((temporary || !first.completeExceptionally(e))
                    && !now.equals(problem)
                    && stopped.getCount() > 0) {
                LOG.warn("{}; the worker keeps trying", now);
            }
            problem = now;
        }
    }

    /** Waits for the first success, and throws a failure before it that is not temporary. */
    void awaitFirst() throws InterruptedException {
        try {
            first.get();
        } catch (ExecutionException e) {
            throw (RuntimeException) Objects.requireNonNull(e.getCause());
        }
    }

    /** Empty if the last step has succeeded, and not longer ago than the limit. */
    Optional<String> problem(Duration limit) {
        String known = problem;
        if (!known.isEmpty()) {
            return Optional.of(known);
        }
        return System.nanoTime() - succeededNanos > limit.toNanos()
                ? Optional.of(what + " gets no answer")
                : Optional.empty();
    }

    /** Interrupts a step that takes longer than the patience. */
    void stop(Duration patience) {
        stopped.countDown();
        first.cancel(false);
        Thread running = thread;
        if (running != null) {
            try {
                var _ = running.join(patience);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            running.interrupt();
        }
    }
}
