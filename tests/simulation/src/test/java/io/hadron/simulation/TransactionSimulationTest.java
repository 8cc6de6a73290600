package io.hadron.simulation;

import io.hadron.simulation.world.CrashPoint;
import java.util.List;

/** The runs with transactions. */
class TransactionSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 1;
    private static final int SEEDS = 15;

    TransactionSimulationTest() {
        super("transactions", SimulationOptions.seed(1).withTransactions(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(
                Goals.crashPoints(CrashPoint.of(true)),
                Goals.situations(Work.TRANSACTION_COMMITTED, Work.OUTCOME_RESOLVED));
    }

    @Override
    List<Integer> pinned() {
        return List.of(71, 17, 19, 120, 116, 160);
    }
}
