package io.hadron.raft.machine;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Lets flushes of a node's log take time, or fail. */
public final class SlowFlushes {
    private SlowFlushes() {}

    /** Every flush waits for what this gives; it is called on the log's thread. */
    public static void on(ControllerStateMachine machine, Supplier<CompletableFuture<Void>> wait) {
        machine.beforeFlush(wait);
    }
}
