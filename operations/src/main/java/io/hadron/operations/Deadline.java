package io.hadron.operations;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** The end of the time for a part of the work. */
public record Deadline(long nanos) {

    public static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    public boolean isOver() {
        return System.nanoTime() - nanos >= 0;
    }

    /**
     * Begins a question that changes nothing, on a thread of its own. The client alone would retry
     * it until its request timeout.
     *
     * @return waits for the answer; it fails as UNAVAILABLE at this deadline
     */
    public <T> Supplier<T> begin(Supplier<T> question) {
        FutureTask<T> task = new FutureTask<>(question::get);
        Thread.ofVirtual().name("hadron-question").start(task);
        return () -> await(task);
    }

    private <T> T await(FutureTask<T> task) {
        try {
            return task.get(nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw late(e);
        } catch (TimeoutException | CancellationException e) {
            throw late(e);
        } finally {
            task.cancel(true);
        }
    }

    private static OperationFailure late(Exception cause) {
        return new OperationFailure(
                FailureKind.UNAVAILABLE,
                "the cluster has not answered in time",
                "see which nodes are missing: hadron cluster status",
                cause);
    }
}
