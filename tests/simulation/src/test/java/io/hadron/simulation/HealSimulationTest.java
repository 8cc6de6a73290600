package io.hadron.simulation;

import io.hadron.simulation.cluster.HealSituation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The runs of a cluster that heals itself. */
class HealSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 1;
    private static final int SEEDS = 10;

    HealSimulationTest() {
        super("healing", SimulationOptions.seed(1).withHealing(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(HealSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(1, 17, 6, 16);
    }

    @Test
    void aNodeThatHasDeletedOneLogOfAPartitionNeedsRoomForIt() {
        play(SimulationOptions.seed(4_382).withHealing());
    }

    @Test
    void aMoveForBalanceTakesNoHealingPartitionToAnUnknownDisk() {
        play(SimulationOptions.seed(4_694).withHealing());
    }

    @Test
    void aHalfFinishedMoveDoesNotGoBackToASmallDisk() {
        play(SimulationOptions.seed(5_451).withHealing());
        play(SimulationOptions.seed(7_482).withHealing());
    }
}
