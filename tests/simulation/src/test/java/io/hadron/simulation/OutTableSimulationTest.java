package io.hadron.simulation;

import java.util.List;

/** The runs with an OutTable stream and a key-ordered group. */
class OutTableSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 1;
    private static final int SEEDS = 8;

    OutTableSimulationTest() {
        super("out-table", SimulationOptions.seed(1).withOutTable(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(
                Goals.situations(
                        Work.ID_STORED,
                        Work.ID_REPEATED,
                        Work.KEY_DELIVERED,
                        Work.DELAYED_KEY_DELIVERED));
    }

    @Override
    List<Integer> pinned() {
        return List.of(3);
    }
}
