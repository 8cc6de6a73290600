package io.hadron.storage.images;

import java.util.Map;
import java.util.TreeMap;

/** Counts situations by name. Thread-safe. */
final class Tally {
    static final String PREFIX = "count ";

    private final Map<String, Integer> counts = new TreeMap<>();

    synchronized void count(Object what) {
        counts.merge(what.toString(), 1, Integer::sum);
    }

    synchronized void print() {
        counts.forEach((what, count) -> System.out.println(PREFIX + what + " " + count));
    }
}
