package io.hadron.simulation;

import io.hadron.simulation.world.FaultKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Simplifies a failing run while it still breaks the same promise: removes kinds of faults, clients
 * and nodes, and shortens the run. Every change alters the whole course of the run, so each one is
 * tried with several seeds.
 */
final class Shrinker {

    private static final int SEEDS_PER_STEP = 30;

    private SimulationResult smallest;

    private Shrinker(SimulationResult failing) {
        this.smallest = failing;
    }

    static SimulationResult shrink(SimulationResult failing) {
        var shrinker = new Shrinker(failing);
        while (shrinker.step()) {}
        return shrinker.smallest;
    }

    private boolean step() {
        for (SimulationOptions smaller : candidates(smallest.options())) {
            for (long seed = smaller.seed(); seed < smaller.seed() + SEEDS_PER_STEP; seed++) {
                SimulationResult result = Simulation.run(smaller.withSeed(seed));
                if (!result.isGood() && kind(result).equals(kind(smallest))) {
                    smallest = result;
                    return true;
                }
            }
        }
        return false;
    }

    /** The first broken promise, to compare failures. */
    private static String kind(SimulationResult result) {
        return result.broken().isEmpty() ? "an exception" : result.broken().getFirst();
    }

    private static List<SimulationOptions> candidates(SimulationOptions options) {
        var candidates = new ArrayList<SimulationOptions>();
        for (FaultKind kind : FaultKind.values()) {
            if (!options.without().contains(kind)) {
                candidates.add(options.without(kind));
            }
        }
        if (options.clients() != 1) {
            candidates.add(options.withClients(1));
        }
        if (options.nodes() == 0) {
            candidates.add(options.withNodes(3));
        }
        if (options.faultyMs() > 200) {
            candidates.add(options.lasting(options.faultyMs() / 2));
            candidates.add(options.lasting(options.faultyMs() * 4 / 5));
        }
        return candidates;
    }
}
