package io.hadron.kafka.records;

import io.hadron.kafka.api.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Brings the node's metadata up to date before a partition is called unknown. All requests that
 * wait meanwhile share the next question to the cluster controller. Thread-safe.
 */
final class Lookups {
    private record Waiter(Exchange<?> exchange, Targets targets, Consumer<Targets> then) {}

    private List<Waiter> waiting = new ArrayList<>();
    private boolean running;

    /**
     * Plans a request and starts it. A plan that has met an unknown partition is made once more.
     *
     * @param plan has no effect; returns the action that starts the request
     */
    void run(Exchange<?> exchange, Targets targets, Function<Targets, Runnable> plan) {
        Runnable start = plan.apply(targets);
        if (targets.hasMissed()) {
            afterCatchUp(exchange, targets, fresh -> plan.apply(fresh).run());
        } else {
            start.run();
        }
    }

    /** Runs the action on the connection's event loop. */
    synchronized void afterCatchUp(Exchange<?> exchange, Targets targets, Consumer<Targets> then) {
        waiting.add(new Waiter(exchange, targets, then));
        if (!running) {
            running = true;
            Thread.ofVirtual().name("kafka-catch-up").start(this::serve);
        }
    }

    private synchronized List<Waiter> take() {
        List<Waiter> taken = waiting;
        waiting = new ArrayList<>();
        running = !taken.isEmpty();
        return taken;
    }

    private void serve() {
        for (List<Waiter> due = take(); !due.isEmpty(); due = take()) {
            boolean caughtUp = catchUp(due.getFirst().targets());
            for (Waiter waiter : due) {
                try {
                    waiter.exchange().client().loop().execute(() -> resume(waiter, caughtUp));
                } catch (RejectedExecutionException e) {
                    return; // the node has stopped
                }
            }
        }
    }

    private static boolean catchUp(Targets targets) {
        try {
            return targets.catalog().catchUp();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void resume(Waiter waiter, boolean caughtUp) {
        try {
            waiter.then().accept(waiter.targets().again(caughtUp));
        } catch (RuntimeException e) {
            waiter.exchange().fail(e);
        }
    }
}
