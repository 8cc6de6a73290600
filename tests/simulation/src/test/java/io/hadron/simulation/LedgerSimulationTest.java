package io.hadron.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.simulation.ledger.ShopSituation;
import io.hadron.simulation.sabotage.PlantedBug;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs of a shop, whose ledger must balance. */
class LedgerSimulationTest extends SimulatedMode {
    private static final int QUICK_SEEDS = 4;
    private static final int SEEDS = 60;

    LedgerSimulationTest() {
        super("ledger", SimulationOptions.seed(1).withLedger(), QUICK_SEEDS, SEEDS);
    }

    @Override
    List<Goals> goals() {
        return List.of(Goals.situations(ShopSituation.values()));
    }

    @Override
    List<Integer> pinned() {
        return List.of(317, 355, 331, 59, 103, 8, 275, 40);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "ledger W3: .* with 1 charges, 1 shipments and 1 refunds: .*",
                "ledger W3: .* with 2 charges, .*",
                "ledger W3: .* ENDED with 1 charges, 0 shipments and 0 refunds: .*cancelled.*",
                "ledger W7: .* was placed, but never began",
                "ledger W8: .* with the key ''",
                "ledger H1: .*"
            })
    void theDefaultsOfLevel19BreakThePromise(String breach) {
        SimulationOptions released = ResultTable.options(PlantedBug.LEDGER_DEFAULTS_OF_LEVEL_19);
        boolean found =
                LongStream.rangeClosed(1, ResultTable.SEEDS_PER_BUG)
                        .mapToObj(seed -> Simulation.run(released.withSeed(seed)).problems())
                        .anyMatch(problems ->
                                problems.stream().anyMatch(problem -> problem.matches(breach)));
        assertThat(found).as("no seed up to %d shows it", ResultTable.SEEDS_PER_BUG).isTrue();
    }

    @Test
    void noDeadLetterPassesARefundThatAnAbsentOutputSkips() {
        play(SimulationOptions.seed(263).withLedger());
    }

    @Test
    void aResultForATaskThatWentToAnotherWorkerIsNoReturn() {
        play(SimulationOptions.seed(7_856).withLedger());
    }

    @Test
    void aLastAttemptDoesNotRunBesideASuspect() {
        play(SimulationOptions.seed(7_437).withLedger());
    }
}
