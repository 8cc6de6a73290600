package io.hadron.system.tier;

import static io.hadron.server.fixture.InProcessBroker.patiently;
import static io.hadron.server.fixture.InProcessBroker.until;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.plugin.Context;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;
import io.hadron.plugin.StageFactory;
import io.hadron.server.fixture.InProcessNode;
import io.hadron.worker.Worker;
import io.hadron.worker.WorkerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connectors and jobs name the tier that they wait for, and continue when it is back. */
@Tag("campaign")
class WorkOutageTest {
    private static final String WAITS = "waits for the tier";
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(10);

    @TempDir private Path folder;
    @AutoClose private InProcessNode node;

    private static final class Discard implements SinkFactory {
        @Override
        public String name() {
            return "discard";
        }

        @Override
        public Sink open(Context context) {
            return (_, _) -> {};
        }
    }

    private static final class Pass implements StageFactory {
        @Override
        public String name() {
            return "pass";
        }

        @Override
        public StageHandler open(Context context) {
            return _ -> StageOutcome.done();
        }
    }

    @Test
    void theStatusNamesTheTierUntilItIsBack() throws IOException {
        Path tier = Files.createDirectory(folder.resolve("tier"));
        node = new InProcessNode("tier.url=" + tier, "storage.retentionInterval=100ms");
        node.apply("Stream", "raw", "retention: {local: {time: 1s}}");
        node.apply("Stream", "out", "");
        run("pub raw {\"sku\":1,\"rev\":1}");
        until(() -> run("tier status raw").json().at("/0/localBytes").asLong(-1) == 0);
        Path elsewhere = Files.move(tier, folder.resolve("elsewhere"));
        node.apply(
                "Connector",
                "filter",
                "source: changes, config: {stream: raw, id: sku, revision: rev}, output: out");
        node.apply("Connector", "sink", "sink: discard, input: raw");
        node.apply("Pipeline", "p", "input: raw, start: first, stages: [{name: a}]");
        node.apply("Connector", "stage", "stage: p/a, run: pass");
        node.apply(
                "Job",
                "count",
                "run: wordcount, source: stream, config: {stream: raw}, attempts: 1, timeout: "
                        + TURN_TIMEOUT.toSeconds()
                        + "s");
        List<String> connectors = List.of("filter", "sink", "stage");
        var options =
                new WorkerOptions("default", "w1")
                        .factories(new Discard(), new Pass())
                        .memoryUse(() -> 0);

        try (var _ = Worker.start(node.client(), options)) {
            for (String name : connectors) {
                await("connector describe " + name, status -> status.toString().contains(WAITS));
            }
            long sinceNanos = System.nanoTime();
            await(
                    "job describe count",
                    status ->
                            status.toString().contains(WAITS)
                                    && System.nanoTime() - sinceNanos > TURN_TIMEOUT.toNanos());

            Files.move(elsewhere, tier);

            for (String name : connectors) {
                await(
                        "connector describe " + name,
                        status ->
                                status.path("records").asInt() == 1
                                        && !status.toString().contains(WAITS));
            }
            await("job describe count", status -> status.path("state").asText().equals("DONE"));
        }
    }

    private void await(String line, Predicate<JsonNode> wanted) {
        patiently().pollInterval(Duration.ofMillis(250)).until(() -> run(line).json(), wanted);
    }

    private CliRun run(String line) {
        return CliRun.at(node.url()).run(line.split(" "));
    }
}
