package io.hadron.client.internal.consume;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Decides which messages a batch poll returns alone, so that a bad message does not fail its
 * neighbours again. Any thread.
 */
final class Suspects {
    /** Later attempts always come alone: the batch may have failed in another member. */
    static final int LAST_SHARED_ATTEMPT = 2;

    private static final int MAX_REMEMBERED = 100_000;

    private record Place(int partition, long offset) {}

    private final Set<Place> failed = new LinkedHashSet<>();

    private volatile boolean mixed;

    void mix() {
        mixed = true;
    }

    synchronized void failed(GroupDelivery message) {
        if (failed.add(new Place(message.partition(), message.offset()))
                && failed.size() > MAX_REMEMBERED) {
            failed.remove(failed.iterator().next());
        }
    }

    boolean comesAlone(GroupDelivery message) {
        // An older node cannot spare neighbours, so a second shared failure could be their last.
        return message.push().isSuspect()
                || (message.attempt() > 1
                        && !mixed
                        && (message.attempt() > LAST_SHARED_ATTEMPT
                                || !message.push().session().knowsReturns()
                                || hasFailed(message)));
    }

    private synchronized boolean hasFailed(GroupDelivery message) {
        return failed.contains(new Place(message.partition(), message.offset()));
    }
}
