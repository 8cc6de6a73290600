package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.simulation.world.Situation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The runs with mirrors and backups. */
class MirrorSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 5;
    private static final int SEEDS = 1_000;

    MirrorSimulationTest() {
        super("mirror", SimulationOptions.seed(1).withMirror(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(Situation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(71, 161, 138, 183, 113, 93, 197, 175, 6, 80, 73);
    }

    @Override
    int replays() {
        return 10;
    }

    @Test
    void aBackupTakesNoGapsFromADeposedLeader() {
        assertThat(Simulation.run(SimulationOptions.seed(1714).withMirror()).problems()).isEmpty();
    }
}
