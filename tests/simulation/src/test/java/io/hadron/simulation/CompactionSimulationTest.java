package io.hadron.simulation;

import io.hadron.simulation.world.CompactionSituation;
import java.util.List;

/** The runs with key compaction. */
class CompactionSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 1;
    private static final int SEEDS = 8;

    CompactionSimulationTest() {
        super("compaction", SimulationOptions.seed(1).withCompaction(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(CompactionSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(4);
    }
}
