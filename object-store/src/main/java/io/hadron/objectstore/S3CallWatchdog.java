package io.hadron.objectstore;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs a step of the SDK, tells of its silence, and ends it. The SDK's own limits would end a slow
 * upload, and miss one that hangs. The step has a virtual thread, since an interrupt ends only such
 * a thread's wait for a socket.
 */
record S3CallWatchdog(Duration silence, Consumer<String> say) {
    private static final Duration NOTICE = Duration.ofMillis(1_800);
    private static final ScopedValue<AtomicLong> PROGRESS = ScopedValue.newInstance();

    /** Notes that the step of this thread has moved bytes. */
    static void progressed() {
        if (PROGRESS.isBound()) {
            PROGRESS.get().set(System.nanoTime());
        }
    }

    /** Throws {@link UncheckedIOException} after too long a silence. */
    <T> T run(String notice, Supplier<T> step) throws InterruptedIOException {
        AtomicLong progress = new AtomicLong(System.nanoTime());
        FutureTask<T> task =
                new FutureTask<>(() -> ScopedValue.where(PROGRESS, progress).call(step::get));
        Thread.ofVirtual().name("s3-call").start(task);
        try {
            return await(notice, task, progress);
        } catch (InterruptedException _) {
            throw S3Timeouts.interrupted();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error fatal) {
                throw fatal;
            }
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException(e);
        } finally {
            task.cancel(true);
        }
    }

    private <T> T await(String notice, Future<T> task, AtomicLong progress)
            throws InterruptedException, ExecutionException {
        boolean told = false;
        while (true) {
            try {
                return task.get(100, TimeUnit.MILLISECONDS);
            } catch (TimeoutException _) {
                Duration silent = Duration.ofNanos(System.nanoTime() - progress.get());
                if (silent.compareTo(silence) > 0) {
                    throw new UncheckedIOException(
                            new IOException("no answer for " + silent.toSeconds() + " s"));
                }
                if (!told && silent.compareTo(NOTICE) > 0) {
                    told = true;
                    say.accept(notice);
                }
            }
        }
    }
}
