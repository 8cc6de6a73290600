package io.hadron.simulation;

import io.hadron.simulation.client.GroupSituation;
import java.util.List;

/** The runs in which a group pushes under a wide reservation, and writes its progress by time. */
class BulkSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 1;
    private static final int SEEDS = 8;

    BulkSimulationTest() {
        super("groups in bulk", SimulationOptions.seed(1).withBulk(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(GroupSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(48);
    }
}
