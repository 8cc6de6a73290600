package io.hadron.control.shard;

import io.hadron.storage.memory.MemoryStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A shard whose turns, writes and clock the test's thread runs. */
public final class SteppedShard extends Shard {
    private final Deque<Runnable> inbox = new ArrayDeque<>();
    private final MemoryStore store;
    private long nanos;
    private long progress;
    private long stepNanos;

    public SteppedShard(MemoryStore store) {
        super(store, 1 << 20);
        this.store = store;
    }

    /** Moves the clock, and runs all work that is due then. */
    public void pass(long ms) {
        nanos += TimeUnit.MILLISECONDS.toNanos(ms);
        while (turn()) {
            store.runPending();
        }
    }

    /** Lets each step of work take this long. */
    public void slowDown(long ms) {
        stepNanos = TimeUnit.MILLISECONDS.toNanos(ms);
    }

    public long progress() {
        return progress;
    }

    @Override
    public void progressed() {
        progress++;
        nanos += stepNanos;
    }

    @Override
    public void execute(Runnable task) {
        inbox.add(task);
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
        return true;
    }

    @Override
    protected @Nullable Runnable poll() {
        return inbox.poll();
    }
}
