package io.hadron.raft.machine;

import java.lang.management.ManagementFactory;
import java.util.concurrent.locks.ReentrantLock;

/** Held while the state changes. Shows whether its holder works or waits. */
public final class StateLock extends ReentrantLock {
    private static final long serialVersionUID = 1;

    /** The processor time of the thread that holds the lock; -1 if it is free or unknown. */
    public long workNanos() {
        Thread holder = getOwner();
        return holder == null
                ? -1
                : ManagementFactory.getThreadMXBean().getThreadCpuTime(holder.threadId());
    }
}
