package io.hadron.server.cluster;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Runs actions when this node loses the majority of the cluster, and repeats them while that lasts.
 */
final class IsolationWatch {
    private static final int CHECKS_PER_RUN = 10;

    private final List<Runnable> actions = new CopyOnWriteArrayList<>();
    private int checksAlone;

    /** Adds an action. Any thread. */
    void whenAlone(Runnable action) {
        actions.add(action);
    }

    /** Takes the result of a periodic check. On the node's timer. */
    void checked(boolean alone) {
        checksAlone = alone ? checksAlone + 1 : 0;
        if (checksAlone % CHECKS_PER_RUN == 1) {
            actions.forEach(Runnable::run);
        }
    }
}
