package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Situation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every seed must hold every promise; every planted bug must be found. {@code
 * -Dhadron.simulation.seeds=N} and {@code -Dhadron.simulation.from=S} run others.
 */
class SimulationTest {

    private static final long SEEDS = Long.getLong("hadron.simulation.seeds", 1_000);
    private static final long FROM = Long.getLong("hadron.simulation.from", 1);

    /** The rarest point of a crash needs more than 1,000 seeds. */
    private static final long PLAIN_SEEDS = Long.getLong("hadron.simulation.seeds", 2_000);

    @Test
    void everySeedHoldsEveryPromise() {
        int threads = Runtime.getRuntime().availableProcessors();
        var batch = SeedBatch.run(SimulationOptions.seed(FROM), PLAIN_SEEDS, threads);
        SimulationResult bad = batch.firstBad();
        if (bad != null) {
            assertThat(bad.problems())
                    .as(bad.options().commandLine() + "\n" + bad.mixture())
                    .isEmpty();
        }
        assertThat(batch.records())
                .as("records in all final reads")
                .isGreaterThan(30 * PLAIN_SEEDS);
        if (PLAIN_SEEDS >= 2_000) {
            assertThat(batch.joined()).as("nodes that joined").isGreaterThan(PLAIN_SEEDS / 10);
            assertThat(batch.left()).as("nodes that left for good").isGreaterThan(PLAIN_SEEDS / 20);
            var never = EnumSet.copyOf(CrashPoint.of(false));
            never.removeAll(batch.crashed());
            assertThat(never).as("points at which no process died").isEmpty();
        }
    }

    /** Two nodes, and so sets of two: one of them may forget, the other one has everything. */
    @Test
    void everySeedOfTwoNodesHoldsEveryPromise() {
        int threads = Runtime.getRuntime().availableProcessors();
        var batch = SeedBatch.run(SimulationOptions.seed(FROM).withNodes(2), SEEDS / 5, threads);
        SimulationResult bad = batch.firstBad();
        if (bad != null) {
            assertThat(bad.problems())
                    .as(bad.options().commandLine() + "\n" + bad.mixture())
                    .isEmpty();
        }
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

    @Test
    void everySeedWithTransactionsHoldsEveryPromise() {
        int threads = Runtime.getRuntime().availableProcessors();
        var batch =
                SeedBatch.run(SimulationOptions.seed(FROM).withTransactions(), SEEDS / 4, threads);
        assertThat(batch.allBad())
                .extracting(bad -> bad.options().commandLine() + " " + bad.problems())
                .isEmpty();
        if (SEEDS >= 1_000) {
            assertThat(batch.crashed()).containsAll(CrashPoint.of(true));
        }
    }

    @Test
    void everySeedWithKafkasTransactionsHoldsEveryPromise() {
        int threads = Runtime.getRuntime().availableProcessors();
        var kafka = SimulationOptions.seed(FROM).withKafka();
        var plain = SeedBatch.run(kafka, Math.max(1, SEEDS / 15), threads);
        var compacted = SeedBatch.run(kafka.withCompaction(), Math.max(1, SEEDS / 60), threads);
        assertThat(List.of(plain, compacted))
                .flatMap(SeedBatch::allBad)
                .extracting(bad -> bad.options().commandLine() + " " + bad.problems())
                .isEmpty();
        assertThat(Simulation.run(kafka).figures()).isEqualTo(Simulation.run(kafka).figures());
    }

    @Test
    void everySeedWithAnOutTableHoldsEveryPromise() {
        int threads = Runtime.getRuntime().availableProcessors();
        var batch = SeedBatch.run(SimulationOptions.seed(FROM).withOutTable(), SEEDS / 10, threads);
        assertThat(batch.allBad())
                .extracting(bad -> bad.options().commandLine() + " " + bad.problems())
                .isEmpty();
    }

    @Test
    void everySeedWithCompactionHoldsEveryPromise() {
        int threads = Runtime.getRuntime().availableProcessors();
        var options = SimulationOptions.seed(FROM).withCompaction();
        var batch = SeedBatch.run(options, SEEDS / 20, threads);
        assertThat(batch.allBad())
                .extracting(bad -> bad.options().commandLine() + " " + bad.problems())
                .isEmpty();
        assertThat(Simulation.run(options).figures())
                .as("a replay")
                .isEqualTo(Simulation.run(options).figures());
    }

    @Test
    void everySeedWithAPipelineHoldsEveryPromise() {
        int threads = Runtime.getRuntime().availableProcessors();
        var batch =
                SeedBatch.run(SimulationOptions.seed(FROM).withPipelines(), SEEDS / 20, threads);
        assertThat(batch.allBad())
                .extracting(bad -> bad.options().commandLine() + " " + bad.problems())
                .isEmpty();
        if (SEEDS >= 1_000) {
            assertThat(batch.reached())
                    .containsExactlyInAnyOrder(
                            "delay ended",
                            "leader with a trimmed log",
                            "open transaction passed",
                            "payloads moved",
                            "pipeline deleted",
                            "state copied");
        }
    }

    @Test
    void aSeedWithAPipelineReplaysExactly() {
        for (long seed = 1; seed <= Math.clamp(SEEDS / 100, 1, 4); seed++) {
            var options = SimulationOptions.seed(seed).withPipelines();
            assertThat(Simulation.run(options).history())
                    .as("seed %d", seed)
                    .isEqualTo(Simulation.run(options).history());
        }
    }

    @Test
    void everySeedWithMirrorsAndBackupsHoldsEveryPromise() {
        int threads = Runtime.getRuntime().availableProcessors();
        var batch = SeedBatch.run(SimulationOptions.seed(FROM).withMirror(), SEEDS, threads);

        assertThat(batch.allBad())
                .extracting(bad -> bad.options().commandLine() + " " + bad.problems())
                .isEmpty();
        if (SEEDS >= 1_000 || (FROM == 1 && SEEDS >= 300)) {
            assertThat(batch.reached())
                    .containsAll(Stream.of(Situation.values()).map(Enum::name).toList());
        }
    }

    @Test
    void aBackupTakesNoGapsFromADeposedLeader() {
        assertThat(Simulation.run(SimulationOptions.seed(1714).withMirror()).problems()).isEmpty();
    }

    @Test
    void aSeedWithMirrorsAndBackupsReplaysExactly() {
        for (long seed = 1; seed <= 10; seed++) {
            var options = SimulationOptions.seed(seed).withMirror();
            assertThat(Simulation.run(options)).isEqualTo(Simulation.run(options));
        }
    }

    @Test
    void aSeedReplaysExactly() {
        for (long seed = 1; seed <= Math.clamp(SEEDS / 75, 4, 20); seed++) {
            var options =
                    seed % 2 == 0
                            ? SimulationOptions.seed(seed)
                            : seed % 4 == 1
                                    ? SimulationOptions.seed(seed).withTransactions()
                                    : SimulationOptions.seed(seed).withOutTable();
            var first = Simulation.run(options);
            var second = Simulation.run(options);
            assertThat(second.history()).as("seed %d", seed).isEqualTo(first.history());
            assertThat(second.figures()).isEqualTo(first.figures());
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void everyPlantedBugIsFound(PlantedBug bug) throws IOException {
        // The recorded seed saves the search, until a change of the simulator moves it.
        Matcher recorded =
                Pattern.compile("`" + bug + "` \\| (\\d+)")
                        .matcher(Files.readString(Path.of("../../docs/reliability/simulator.md")));
        long seed = recorded.find() ? Long.parseLong(recorded.group(1)) : 1;
        if (ResultTable.isSeenIn(bug, Simulation.run(ResultTable.options(bug).withSeed(seed)))) {
            return;
        }
        long found = ResultTable.firstSeed(bug);
        System.out.println("Update simulator.md: | `" + bug + "` | " + found + " |");
        assertThat(found)
                .as("%s must be found within %d seeds", bug, ResultTable.SEEDS_PER_BUG)
                .isPositive();
    }
}
