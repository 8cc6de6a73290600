package io.hadron.worker.plan;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/**
 * The planner in a seeded world that loses turns, breaks off listings, and moves tasks between any
 * two requests.
 */
class PlannerModelTest {
    private static final int SEEDS = 150;

    @Test
    void eachSplitIsReadOnceAndAfterItsParentsWhateverTurnsAreLost() throws Exception {
        playAll(PlannerModel.Bug.NONE);
    }

    @Test
    void theModelFindsPlantedBugs() {
        for (PlannerModel.Bug bug : PlannerModel.Bug.values()) {
            if (bug != PlannerModel.Bug.NONE) {
                assertThatThrownBy(() -> playAll(bug), bug.name())
                        .isInstanceOf(AssertionError.class)
                        .hasMessageContaining(bug.symptom);
            }
        }
    }

    private static void playAll(PlannerModel.Bug bug) throws InterruptedException {
        for (int seed = 0; seed < SEEDS; seed++) {
            new PlannerModel(seed, bug).play();
        }
    }
}
