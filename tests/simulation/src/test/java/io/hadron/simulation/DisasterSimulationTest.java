package io.hadron.simulation;

import io.hadron.simulation.ledger.Disaster;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The runs of a shop that is restored, promoted or recovered by force. */
class DisasterSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 3;
    private static final int SEEDS = 30;

    DisasterSimulationTest() {
        super("disasters", SimulationOptions.seed(1).withDisasters(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(Disaster.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(124, 400, 352);
    }

    @Test
    void aPartitionThatWasPromotedEmptyOffersItsNewEvents() {
        play(SimulationOptions.seed(3_388).withDisasters());
    }
}
