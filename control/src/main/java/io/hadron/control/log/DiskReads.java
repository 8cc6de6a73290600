package io.hadron.control.log;

import io.hadron.core.model.NodeId;
import java.util.concurrent.Executor;

/** Platform threads that may block on the disk. Thread-safe. */
public interface DiskReads extends Executor {
    /** Runs each task on the caller's thread, without limits. */
    DiskReads FREE = Runnable::run;

    /**
     * Whether the data read here is unlikely to be read again soon, so that caching it is useless.
     */
    default boolean once() {
        return false;
    }

    /**
     * The same threads, for reads that bring a lagging replica up to date while clients write to
     * the log.
     */
    default DiskReads behind(NodeId replica) {
        return this;
    }

    /**
     * Accounts for a log read by the current task. Called on the task's thread.
     *
     * @param next the offset after the last one read
     * @param end the end of the log, up to which the read might have gone
     */
    default void spent(long group, long from, long next, long end, long bytes) {}

    /**
     * Accounts for a read by the current task outside a log, such as of a state. Called on the
     * task's thread.
     */
    default void spent(long bytes) {}

    /**
     * How much longer clients should wait for a commit, as a fraction (0 to 1) of its duration, so
     * that these reads get their share of the disk. Thread-safe.
     */
    default double pressure() {
        return 0;
    }

    /**
     * Blocks a task that reads a lot until it may read more. Called on the task's thread.
     *
     * @return false if the task must end
     */
    default boolean await() {
        return true;
    }

    /**
     * Blocks briefly, for a task that waits for another node. Called on the task's thread.
     *
     * @return false if the task must end, for instance because this thread must not block
     */
    default boolean pause() {
        return false;
    }
}
