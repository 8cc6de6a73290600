package io.hadron.simulation;

import io.hadron.simulation.world.CrashPoint;
import java.util.List;

/** The runs with sets of two replicas: if one loses its data, the other has everything. */
class TwoNodesSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 3;
    private static final int SEEDS = 40;

    TwoNodesSimulationTest() {
        super("two nodes", SimulationOptions.seed(1).withNodes(2), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(
                Goals.of(
                        "crash points",
                        CrashPoint.FENCE_DURABLE,
                        CrashPoint.ENTRIES_DURABLE,
                        CrashPoint.BEFORE_PEER_MESSAGE),
                Goals.situations(Work.RECORD_CONFIRMED, Work.SETTLEMENT_CONFIRMED));
    }

    @Override
    List<Integer> pinned() {
        return List.of(136, 3, 31);
    }
}
