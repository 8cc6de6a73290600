package io.hadron.control.log;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Reads on threads that may wait for another node. */
record BlockingReads(Executor threads) implements DiskReads {

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    @Override
    public boolean pause() {
        LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(1));
        return !Thread.currentThread().isInterrupted();
    }
}
