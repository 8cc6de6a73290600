package io.hadron.worker.turn;

import java.time.Duration;

/** The code behind the tasks of one connector or job. Several threads call it at a time. */
public interface TaskHandler extends AutoCloseable {
    /** Runs one turn, which is committed when this returns. An exception drops all its effects. */
    void run(Turn turn) throws Exception;

    /**
     * Fills an empty turn in place of one that threw, was stopped, or was refused by the cluster.
     * Ten lost leases in a row arrive as a {@link io.hadron.plugin.Fatal}.
     */
    default void failed(Turn turn, Throwable cause) throws Exception {
        turn.fail(turn.task(), cause);
    }

    /**
     * The time in which no task needs this worker. If it is positive, the worker closes the
     * handler, and opens a new one after that time. Called at each poll of the documents; must not
     * block.
     */
    default Duration rest() {
        return Duration.ZERO;
    }

    /** Called after the last turn. */
    @Override
    default void close() {}
}
