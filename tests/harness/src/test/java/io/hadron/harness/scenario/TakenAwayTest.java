package io.hadron.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.workload.WorkloadSpec;
import io.hadron.history.Rule;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the checker on a real node that breaks a promise: its group takes messages from consumers
 * that still hold them, because its ack timeout is shorter than the workload assumes.
 */
@Tag("slow")
@Tag("campaign")
class TakenAwayTest {
    private static final String IMPATIENT =
            """
            kind: Group
            metadata: {name: workers}
            spec: {stream: work, maxDeliveries: 20, backoff: {from: 100ms, to: 1s}, deadLetter: work-dead, ackTimeout: 500ms}
            """;

    @TempDir private Path work;

    @Test
    void isFound() throws Exception {
        Scenario scenario = Scenario.of("T01", "messages taken away", "C4", 1, TakenAwayTest::play);
        var options = new TrialOptions(1, 1, true, 1, "", Map.of());
        Result result = new Player(work, Silence.STREAM).play(scenario, options);
        assertThat(result.problems())
                .anyMatch(problem -> problem.startsWith(Rule.C4_ONE_HOLDER.name()));
    }

    private static void play(Trial trial) throws Exception {
        Stage stage = trial.stage(ClusterOptions.direct(1), WorkloadSpec.USUAL.withRate(100));
        stage.apply(IMPATIENT);
        stage.awaitTraffic(2_400); // longer than consumers hold messages
        stage.finish();
    }
}
