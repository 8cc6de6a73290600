package io.hadron.simulation.world;

import java.util.function.Supplier;

/** Prints the steps of all processes to standard error, to study one seed. */
public final class Trace {

    private static final boolean ON = Boolean.getBoolean("hadron.simulation.trace");

    private Trace() {}

    public static void print(long now, Object node, Supplier<String> text) {
        if (ON) {
            System.err.println(now + " node " + node + " " + text.get());
        }
    }
}
