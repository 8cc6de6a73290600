package io.hadron.simulation;

import io.hadron.simulation.world.Situation;
import java.util.List;

/** The runs with mirrors and backups. */
class MirrorSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 5;
    private static final int SEEDS = 120;

    MirrorSimulationTest() {
        super("mirror", SimulationOptions.seed(1).withMirror(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(Situation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(326, 71, 315, 138, 161, 369, 183, 113, 197, 175, 80);
    }

    @Override
    int replays() {
        return 3;
    }
}
