package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.simulation.workflow.model.Turn;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The runs with workflows. {@link SimulationTest} looks for their planted bugs. */
class WorkflowSimulationTest {
    private static final long SEEDS = Long.getLong("hadron.simulation.seeds", 1_000);
    private static final long FROM = Long.getLong("hadron.simulation.from", 1);

    @Test
    void everySeedAgreesWithTheModel() {
        int threads = Runtime.getRuntime().availableProcessors();
        var batch = SeedBatch.run(SimulationOptions.seed(FROM).withWorkflows(), SEEDS, threads);

        assertThat(batch.allBad())
                .extracting(bad -> bad.options().commandLine() + " " + bad.problems())
                .isEmpty();
        if (SEEDS >= 1_000 || (FROM == 1 && SEEDS >= 300)) {
            assertThat(batch.reached())
                    .containsAll(Stream.of(Turn.values()).map(Enum::name).toList());
        }
    }

    @Test
    void aRerunAfterADeadLetterTriesAllFailedItems() {
        assertThat(Simulation.run(SimulationOptions.seed(7610).withWorkflows()).problems())
                .isEmpty();
    }

    @Test
    void aLearnerWhoseAckOvertakesItsReportBecomesAReplica() {
        assertThat(Simulation.run(SimulationOptions.seed(18559).withWorkflows()).problems())
                .isEmpty();
    }

    @Test
    void uniqueSparesEventsThatAnEarlierRevisionHasPassed() {
        assertThat(Simulation.run(SimulationOptions.seed(31618).withWorkflows()).problems())
                .isEmpty();
    }

    @Test
    void aSeedReplaysExactly() {
        for (long seed = 1; seed <= 5; seed++) {
            var options = SimulationOptions.seed(seed).withWorkflows();
            assertThat(Simulation.run(options)).isEqualTo(Simulation.run(options));
        }
    }
}
