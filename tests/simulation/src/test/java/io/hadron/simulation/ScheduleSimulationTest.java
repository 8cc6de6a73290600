package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScheduleSimulationTest {
    private static final long SEEDS = Long.getLong("hadron.simulation.seeds", 1_000) / 3;

    @Test
    void eachDueTimeHasOneEvent() {
        var batch = SeedBatch.run(SimulationOptions.seed(1).withSchedules(), SEEDS, 1);
        assertThat(batch.allBad())
                .extracting(bad -> bad.options().commandLine() + " " + bad.problems())
                .isEmpty();
    }

    @Test
    void aSeedReplaysExactly() {
        var options = SimulationOptions.seed(3).withSchedules();
        assertThat(Simulation.run(options)).isEqualTo(Simulation.run(options));
    }
}
