package io.hadron.simulation;

import io.hadron.simulation.ledger.ShopSituation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The runs of a shop, whose ledger must balance. */
class LedgerSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 4;
    private static final int SEEDS = 60;

    LedgerSimulationTest() {
        super("ledger", SimulationOptions.seed(1).withLedger(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(ShopSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(81, 16, 422, 8, 456);
    }

    @Test
    void noDeadLetterPassesARefundThatAnAbsentOutputSkips() {
        play(SimulationOptions.seed(263).withLedger());
    }

    @Test
    void aResultForATaskThatWentToAnotherWorkerIsNoReturn() {
        play(SimulationOptions.seed(7_856).withLedger());
    }
}
