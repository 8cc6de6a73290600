package io.hadron.simulation;

import io.hadron.simulation.world.ScheduleSituation;
import java.util.List;

/** The runs with schedules: each due time has one event, or is counted as skipped. */
class ScheduleSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 5;
    private static final int SEEDS = 60;

    ScheduleSimulationTest() {
        super("schedules", SimulationOptions.seed(1).withSchedules(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(ScheduleSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(80);
    }
}
