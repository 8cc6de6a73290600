package io.hadron.testkit;

import io.hadron.control.shard.Shard;
import io.hadron.control.shard.ShardTimer;
import io.hadron.storage.memory.MemoryStore;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one thread of a local broker. It runs the shard's turns and the store's writes, and owns the
 * virtual clock.
 *
 * <p>The clock stands still, with one exception: it goes on to a timer that is due within {@link
 * #NEAR_MS}. The drivers use such timers to batch their work. The timers of limits are left out.
 */
final class VirtualShard extends Shard implements AutoCloseable {
    static final long NEAR_MS = 50;

    private final MemoryStore store;
    private final long epochMs = System.currentTimeMillis();
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> whenIdle = new ConcurrentLinkedQueue<>();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("local-hadron").unstarted(this::loop);
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private volatile long nanos;
    private volatile boolean closing;
    private long actions;

    VirtualShard(MemoryStore store, long tailBytes) {
        super(store, tailBytes);
        this.store = store;
    }

    void start() {
        thread.start();
    }

    Instant now() {
        return Instant.ofEpochMilli(epochMs).plusNanos(nanos);
    }

    @Override
    public void execute(Runnable task) {
        inbox.add(task);
        LockSupport.unpark(thread);
    }

    @Override
    public void executeHere(Runnable task) {
        execute(task);
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    protected boolean isTurnOfCaller() {
        return Thread.currentThread().equals(thread);
    }

    @Override
    protected @Nullable Runnable poll() {
        return inbox.poll();
    }

    private void loop() {
        try {
            while (!closing) {
                boolean worked = turn();
                actions += worked ? 1 : 0;
                store.runPending();
                if (!worked && inbox.isEmpty() && !fireNear()) {
                    Runnable question = whenIdle.poll();
                    if (question == null) {
                        LockSupport.park(this);
                    } else {
                        question.run();
                    }
                }
            }
            finish();
            stopped.complete(null);
        } catch (Throwable defect) { // the test must hear of it instead of hanging
            stopped.completeExceptionally(defect);
        }
    }

    /** Queued tasks, pending writes and cached batches all hold pooled buffers. */
    private void finish() {
        while (turn()) {
            store.runPending();
        }
        tails().clear();
    }

    private boolean fireNear() {
        ShardTimer next = nextUnpacedTimer();
        boolean near =
                next != null && next.dueNanos() - nanos <= TimeUnit.MILLISECONDS.toNanos(NEAR_MS);
        if (next != null && near) {
            nanos = Math.max(nanos, next.dueNanos());
        }
        return near;
    }

    /** Waits until the shard has nothing to do, and asks a question on its thread. */
    <T> T whenIdle(Supplier<T> question) {
        CompletableFuture<T> answer =
                CompletableFuture.supplyAsync(
                        question,
                        task -> {
                            whenIdle.add(task);
                            LockSupport.unpark(thread);
                        });
        try {
            CompletableFuture.anyOf(answer, stopped).join();
        } catch (CompletionException e) {
            throw new IllegalStateException("the local broker has failed", e.getCause());
        }
        if (!answer.isDone()) {
            throw new IllegalStateException("the local broker is closed");
        }
        return answer.join();
    }

    /** Returns a number that changes with each turn that does something. Shard thread only. */
    long actions() {
        return actions;
    }

    /**
     * Moves the clock to the next timer, but not beyond the target. Returns the new time. Shard
     * thread only.
     */
    long stepTowards(long targetNanos) {
        ShardTimer next = nextTimer();
        nanos =
                Math.max(
                        nanos, next == null ? targetNanos : Math.min(targetNanos, next.dueNanos()));
        return nanos;
    }

    /**
     * Runs the tasks that are queued, and waits for their end. The clock does not move any more.
     */
    @Override
    public void close() {
        closing = true;
        LockSupport.unpark(thread);
        stopped.exceptionally(_ -> null).join(); // whenIdle reports a defect
    }
}
