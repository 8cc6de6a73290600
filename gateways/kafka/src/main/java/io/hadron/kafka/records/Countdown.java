package io.hadron.kafka.records;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs an action when all parts of a request are done. Its maker is the first part. Thread-safe.
 */
final class Countdown {
    private final AtomicInteger open = new AtomicInteger(1);
    private final Runnable action;

    Countdown(Runnable action) {
        this.action = action;
    }

    void add() {
        open.incrementAndGet();
    }

    void done() {
        if (open.decrementAndGet() == 0) {
            action.run();
        }
    }
}
