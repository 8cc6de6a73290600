package io.hadron.simulation;

import io.hadron.simulation.cluster.DormantSituation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The runs whose partitions become dormant. */
class DormantSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 2;
    private static final int SEEDS = 20;

    DormantSimulationTest() {
        super("dormant partitions", SimulationOptions.seed(1).withDormancy(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(DormantSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(294, 30);
    }

    @Test
    void aTrimAtTheEndOfTheLastLullWakesItsPartitionInTime() {
        play(SimulationOptions.seed(585).withDormancy());
    }
}
