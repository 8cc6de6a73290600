package io.hadron.control.shard;

import io.hadron.storage.Store;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The simplest shard in real time: one thread runs every turn. */
public final class ThreadedShard extends Shard implements AutoCloseable {
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Semaphore arrivals = new Semaphore(0);
    private final Consumer<Throwable> onDefect;
    private final Thread thread;
    private volatile boolean stopped;
    private volatile Long stoppedNanos;
    private boolean borrowed;
    private long progress;

    public ThreadedShard(String name, Store store, long tailBytes, Consumer<Throwable> onDefect) {
        super(store, tailBytes);
        this.onDefect = onDefect;
        this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::loop);
    }

    public void start() {
        thread.start();
    }

    @Override
    public void execute(Runnable task) {
        inbox.add(task);
        arrivals.release();
    }

    @Override
    public void executeHere(Runnable task) {
        execute(task);
    }

    /** Runs a task as a borrowed turn, and ends that turn. Only on the shard's thread. */
    public void borrow(Runnable task) {
        borrowed = true;
        task.run();
        endTurn();
        borrowed = false;
    }

    /** Only on the shard's thread. */
    public long progress() {
        return progress;
    }

    @Override
    public void progressed() {
        progress++;
    }

    @Override
    public boolean isBorrowed() {
        return borrowed;
    }

    @Override
    public long nanoTime() {
        Long stoppedAt = stoppedNanos;
        return stoppedAt == null ? System.nanoTime() : stoppedAt;
    }

    /** Keeps further timers from becoming due. Only on the shard's thread. */
    public void stopClock() {
        stoppedNanos = System.nanoTime();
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
            while (!stopped) {
                if (!turn()) {
                    awaitWork();
                }
            }
            tails().clear();
        } catch (Throwable defect) {
            onDefect.accept(defect);
        }
    }

    private void awaitWork() throws InterruptedException {
        skipCancelledTimers();
        ShardTimer next = nextTimer();
        long nanos = next == null ? Long.MAX_VALUE : next.dueNanos() - nanoTime();
        if (arrivals.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
            arrivals.drainPermits();
        }
    }

    @Override
    public void close() throws InterruptedException {
        stopped = true;
        arrivals.release();
        thread.join();
    }
}
