package io.hadron.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs two scenarios on real nodes in every build. The others are campaigns. Change the number of
 * rounds and nodes with {@code -Dhadron.harness.rounds=N -Dhadron.harness.nodes=N}.
 */
@Tag("slow")
@Tag("alone")
class ShortSetTest {
    private static final int ROUNDS = Integer.getInteger("hadron.harness.rounds", 2);
    private static final int NODES = Integer.getInteger("hadron.harness.nodes", 3);

    /** This fail-over of transactions runs with TLS and tokens. */
    private static final String SECURED = "F61";

    @TempDir private Path work;

    @ParameterizedTest
    @ValueSource(strings = {SECURED, "F80"})
    void holds(String id) throws Exception {
        Scenario scenario = Catalog.of(id);
        assumeTrue(scenario.obstacle() == null, id + " " + scenario.obstacle());
        var options =
                new TrialOptions(
                        ROUNDS,
                        NODES,
                        true,
                        System.nanoTime() & 0xFFFFFF,
                        "",
                        Map.of(),
                        id.equals(SECURED),
                        false);
        Result result = new Player(work, Silence.STREAM).play(scenario, options);
        assertThat(result.problems()).as("seed %d", result.played().seed()).isEmpty();
    }
}
