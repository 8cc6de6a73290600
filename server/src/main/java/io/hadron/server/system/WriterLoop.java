package io.hadron.server.system;

import io.hadron.core.model.QualifiedName;
import io.hadron.server.api.calls.RequestFailure;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the rounds of one writer, and repeats those that fail. Each stream has its own thread, so a
 * stream without a leader does not hold up the others. Thread-safe.
 */
final class WriterLoop {
    private static final Logger LOG = LoggerFactory.getLogger(WriterLoop.class);

    /** The pause after a round, in which the records of the next batch gather. */
    private static final long GATHER_MS = 50;

    private static final long LONGEST_RETRY_MS = 1_000;

    /** A change of leaders is no cause for a warning. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(15);

    @FunctionalInterface
    interface Round {
        /** Writes all that is due. Returns the milliseconds until the next round. */
        long run() throws RequestFailure, InterruptedException;
    }

    private final QualifiedName stream;
    private final Round round;
    private final Thread thread;
    private final Semaphore wakes = new Semaphore(0);
    private final AtomicReference<CompletableFuture<Boolean>> next =
            new AtomicReference<>(new CompletableFuture<>());
    private volatile boolean failing;

    WriterLoop(QualifiedName stream, Round round) {
        this.stream = stream;
        this.round = round;
        // Not a virtual thread: a sample of the metrics calls the store.
        this.thread =
                Thread.ofPlatform()
                        .name("system-" + stream.name())
                        .daemon(true)
                        .unstarted(this::loop);
    }

    void start() {
        thread.start();
    }

    void wake() {
        if (wakes.availablePermits() == 0) {
            wakes.release();
        }
    }

    /** Completes when a round that began after this call has succeeded. */
    CompletableFuture<Boolean> flush() {
        CompletableFuture<Boolean> done = Objects.requireNonNull(next.get());
        wake();
        return done;
    }

    boolean isFailing() {
        return failing;
    }

    void stop() {
        thread.interrupt();
    }

    void join() throws InterruptedException {
        thread.join(TimeUnit.SECONDS.toMillis(5));
    }

    private void loop() {
        try {
            while (true) {
                wakes.drainPermits();
                CompletableFuture<Boolean> done = next.getAndSet(new CompletableFuture<>());
                long restMs = runUntilDone();
                done.complete(true);
                TimeUnit.MILLISECONDS.sleep(GATHER_MS);
                boolean _ = wakes.tryAcquire(restMs - GATHER_MS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the node stops
        }
    }

    private long runUntilDone() throws InterruptedException {
        long begun = System.nanoTime();
        for (long pauseMs = GATHER_MS; ; pauseMs = Math.min(2 * pauseMs, LONGEST_RETRY_MS)) {
            try {
                long restMs = round.run();
                if (failing) {
                    failing = false;
                    LOG.info("{} is written again", stream);
                }
                return restMs;
            } catch (RequestFailure e) {
                if (!failing && System.nanoTime() - begun > QUIET_NANOS) {
                    failing = true;
                    LOG.warn(
                            "{} cannot be written: {}. The node keeps trying; see: hadron cluster status",
                            stream,
                            e.getMessage());
                }
            } catch (RuntimeException e) {
                if (!failing) {
                    failing = true;
                    LOG.error("the writer of {} met a defect", stream, e);
                }
            }
            TimeUnit.MILLISECONDS.sleep(pauseMs);
        }
    }
}
