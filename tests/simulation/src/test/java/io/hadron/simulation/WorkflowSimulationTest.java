package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.simulation.workflow.model.Turn;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The runs with workflows, which must agree with a naive model. */
class WorkflowSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 5;
    private static final int SEEDS = 120;

    WorkflowSimulationTest() {
        super("workflows", SimulationOptions.seed(1).withWorkflows(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.of("turns", Turn.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(124, 172, 5, 55, 34, 2);
    }

    @Override
    int replays() {
        return 2;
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
}
