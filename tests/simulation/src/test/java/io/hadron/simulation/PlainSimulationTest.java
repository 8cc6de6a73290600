package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.simulation.world.CrashPoint;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The runs with producers, a reader and consumer groups. */
class PlainSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 5;
    private static final int SEEDS = 200;

    PlainSimulationTest() {
        super("plain", SimulationOptions.seed(1), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(
                Goals.crashPoints(CrashPoint.of(false)),
                Goals.situations(
                        Work.NODE_JOINED,
                        Work.NODE_LEFT,
                        Work.MANY_RECORDS_READ,
                        Work.RECORD_CONFIRMED,
                        Work.SETTLEMENT_CONFIRMED));
    }

    @Override
    List<Integer> pinned() {
        return List.of(
                524, 322, 632, 287, 188, 436, 619, 407, 59, 41, 227, 55, 28, 571, 659, 282, 622,
                453, 281, 391, 448);
    }

    @Override
    int replays() {
        return 3;
    }

    @Override
    void checkTotals(SeedBatch batch) {
        long played = batch.played();
        // Many runs end with few records, so the mean needs a sample.
        if (played >= 150) {
            assertThat(batch.records()).as("records in all final reads").isGreaterThan(30 * played);
        }
    }

    /** Few seeds change their nodes, so these rates need a large sample. */
    @Test
    @Tag("slow")
    @Tag("campaign")
    void enoughNodesJoinAndLeave() {
        SeedBatch batch = playRange(1, 2_000);
        long played = batch.played();
        assertThat(batch.joined()).as("nodes that joined").isGreaterThan(played / 10);
        assertThat(batch.left()).as("nodes that left for good").isGreaterThan(played / 20);
    }

    /** Seeds that have found bugs, as long as what they draw stays the same. */
    @ParameterizedTest
    @CsvSource({
        "15, a consumer reads a batch that memory has dropped and the disk does not hold yet",
        "187, a batch that waits for a new leader gets more time than its producer gave it",
        "215, entries that were trimmed while they were read go to another replica"
    })
    void aSeedThatFoundABugHoldsEveryPromise(long seed, String bug) {
        assertThat(Simulation.run(SimulationOptions.seed(seed)).problems()).as(bug).isEmpty();
    }
}
