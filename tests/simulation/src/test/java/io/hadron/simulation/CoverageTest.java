package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows that the check of the coverage can fail, and that the search finds new seeds. */
class CoverageTest {

    @Test
    void aMissedGoalIsNamed() {
        Set<String> reached = Set.of("EVENT_UNDER_FAULTS", "EVENT_AFTER_CHANGE", "TIMES_SKIPPED");
        assertThatThrownBy(() -> new ScheduleSimulationTest().checkCoverage(reached))
                .hasMessageStartingWith("The pinned seeds of schedules miss [EVENT_IN_LATER_TERM]");
    }

    @Test
    void theSearchPrefersShortRunsAndDropsSpareOnes() {
        var candidates =
                List.of(
                        new SeedSearch.Candidate(1, 900, Set.of("a", "b", "c")),
                        new SeedSearch.Candidate(2, 10, Set.of("a")),
                        new SeedSearch.Candidate(3, 50, Set.of("a", "b")),
                        new SeedSearch.Candidate(4, 20, Set.of("c")));
        assertThat(SeedSearch.cover(List.of("a", "b", "c"), candidates)).containsExactly(4L, 3L);
    }

    @Test
    @Tag("slow")
    void theSearchNamesAGoalThatNoSeedReaches() {
        var options = SimulationOptions.seed(1).withSchedules().withNodes(1);
        assertThat(SeedSearch.advise(options, 1, List.of("nowhere")))
                .isEqualTo("No seed up to 10 reaches [nowhere].");
    }
}
