package io.hadron.simulation;

import io.hadron.simulation.cluster.TornSituation;
import java.util.List;

/** The runs in which crashes tear or damage the last write. */
class TornSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 2;
    private static final int SEEDS = 25;

    TornSimulationTest() {
        super("torn writes", SimulationOptions.seed(1).withTornWrites(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(TornSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(18, 44);
    }
}
