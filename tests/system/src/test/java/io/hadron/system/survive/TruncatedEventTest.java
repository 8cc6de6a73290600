package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hadron.cli.CliRun;
import io.hadron.fixtures.node.RealNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice for a large event that a pipeline read below feature level 13. */
@Tag("slow")
@Timeout(240)
class TruncatedEventTest {
    private static final String DOCUMENTS =
            """
            {kind: Stream, metadata: {name: in}, spec: {maxRecordSize: 2MiB}}
            ---
            {kind: Pipeline, metadata: {name: p}, spec: {input: in, stages: [{name: a}]}}
            """;

    @TempDir Path folder;

    private static String say(RealNode node, String command, String input) {
        CliRun run = CliRun.at(node.url()).input(input).run((command + " -o table").split(" "));
        assertThat(run.code()).as(run.err()).isZero();
        return run.out() + run.err();
    }

    @Test
    void itIsCancelledAndPassesAfterTheUpgrade() throws Exception {
        String event = "x".repeat(1_100_000);
        try (RealCluster cluster = new RealCluster(folder)) {
            RealNode node = cluster.add().jvm("-Dhadron.dev.level=12").start();
            say(node, "apply -f -", DOCUMENTS);
            say(node, "pub in -F -", event);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> say(node, "pipeline instances p --parked", "").contains("0/"));
            assertThat(say(node, "pipeline retry p --parked", ""))
                    .contains("hadron pipeline instances");
            String id =
                    CliRun.at(node.url())
                            .run("pipeline", "instances", "p")
                            .json()
                            .path(0)
                            .path("id")
                            .asText();
            assertThat(say(node, "pipeline show p " + id, ""))
                    .contains(
                            "can only be cancelled",
                            "hadron cluster upgrade",
                            "Next: hadron pipeline cancel");

            say(node, "cluster upgrade --yes", "");
            say(node, "pipeline cancel p " + id, "");
            say(node, "pub in -F -", event);
            say(node, "pipeline work p a --count 1 --exec true", "");
            assertThat(say(node, "pipeline list p", "")).contains("0 open", "1 done");
        }
    }
}
