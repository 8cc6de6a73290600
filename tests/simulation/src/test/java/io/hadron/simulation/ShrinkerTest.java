package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.FaultKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("campaign")
class ShrinkerTest {

    /** Nobody notices that the log is not read again unless a process or a term ends. */
    @Test
    void aFailingRunGetsSmallerAndFailsInTheSameWay() {
        var bug = PlantedBug.FORGET_CONSUMER_LOG;
        var failing = Simulation.run(ResultTable.options(bug).withSeed(ResultTable.firstSeed(bug)));

        var smallest = Shrinker.shrink(failing);

        assertThat(smallest.broken()).contains(failing.broken().getFirst());
        var options = smallest.options();
        assertThat(options.without())
                .hasSizeBetween(FaultKind.values().length / 2, FaultKind.values().length - 1);
        assertThat(options.clients()).isEqualTo(1);
        assertThat(options.faultyMs()).isLessThan(SimulationOptions.DEFAULT_FAULTY_MS);
        assertThat(Simulation.run(options).problems()).isEqualTo(smallest.problems());
    }
}
