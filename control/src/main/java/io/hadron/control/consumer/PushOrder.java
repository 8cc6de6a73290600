package io.hadron.control.consumer;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Keeps the pushes of a partition in the order of their decision. A push that needs no commit still
 * waits for an earlier one that does, but no longer. Shard thread only.
 */
final class PushOrder {
    private static final class Push {
        final Runnable perform;
        final Runnable drop;
        boolean ready;

        Push(Runnable perform, Runnable drop) {
            this.perform = perform;
            this.drop = drop;
        }
    }

    private final Deque<Push> waiting = new ArrayDeque<>(0);

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Queues a push.
     *
     * @param drop runs instead if the term ends first
     * @return the action that allows the push
     */
    Runnable add(Runnable perform, Runnable drop) {
        Push push = new Push(perform, drop);
        waiting.add(push);
        return () -> {
            push.ready = true;
            while (!waiting.isEmpty() && waiting.element().ready) {
                waiting.remove().perform.run();
            }
        };
    }

    /** Ends the term: drops all pushes. */
    void clear() {
        while (!waiting.isEmpty()) {
            waiting.remove().drop.run();
        }
    }
}
