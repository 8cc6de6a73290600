package io.hadron.links;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that owns the copies of a node. It starts with its first task, and never blocks. */
final class LinkThread implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkThread.class);
    private static final long PATIENCE_SECONDS = 10;

    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(
                    1,
                    Thread.ofPlatform().name("links").daemon().factory(),
                    new ThreadPoolExecutor.DiscardPolicy());

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void execute(Runnable task) {
        later(0, task);
    }

    void later(long delayMs, Runnable task) {
        thread.schedule(() -> run(task), delayMs, TimeUnit.MILLISECONDS);
    }

    /** Waits for a value from this thread. */
    <T> T ask(Supplier<T> question) {
        return CompletableFuture.supplyAsync(question, this)
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Runs blocking work on a virtual thread. */
    static <T> CompletableFuture<T> aside(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread.ofVirtual().name("link-call")::start);
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("the copier of links met a defect", e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
