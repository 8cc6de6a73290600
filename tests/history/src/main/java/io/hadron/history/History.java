package io.hadron.history;

import java.util.ArrayList;
import java.util.List;

/** Collects the observations of clients. Thread-safe. */
public final class History {

    private final List<Observation> observations = new ArrayList<>();

    public synchronized void add(Observation observation) {
        observations.add(observation);
    }

    /** All observations so far, in the order in which they were added. */
    public synchronized List<Observation> observations() {
        return List.copyOf(observations);
    }

    /** All observations of one kind, in the order in which they were added. */
    <T extends Observation> List<T> all(Class<T> kind) {
        return observations().stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
