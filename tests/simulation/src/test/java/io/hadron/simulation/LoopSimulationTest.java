package io.hadron.simulation;

import io.hadron.simulation.ledger.LoopSituation;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The runs of subscriptions that loop and call. */
@Tag("slow")
class LoopSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 2;
    private static final int SEEDS = 20;

    LoopSimulationTest() {
        super("loops", SimulationOptions.seed(1).withLoops(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(LoopSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(130, 327, 313, 21);
    }
}
