package io.hadron.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Gatherers;
import picocli.CommandLine.Command;

/** {@code hadron demo workers}. */
@Command(
        name = "workers",
        description = {
            "Show connectors and a job at work, and kill workers in the middle.",
            "Drops files of real flights into a folder, from which they reach a webhook. Then counts their words twice: calmly, and while all workers are killed. Checks both results."
        })
final class WorkersDemoCommand extends CliCommand {
    private static final int FILES = 20;
    private static final int LINES = 150;

    @Override
    protected int run(Session session) throws Exception {
        List<List<String>> files =
                DemoInput.read(DemoInput.flights(DemoCommand.home())).lines().stream()
                        .map(line -> new String(line.value(), UTF_8))
                        .gather(Gatherers.windowFixed(LINES))
                        .limit(FILES)
                        .toList();
        Path data = Files.createTempDirectory("hadron-demo-").resolve("node-1");
        boolean right = false;
        try (DemoNode node = DemoCommand.start(session, data, 1)) {
            ObjectNode result = Json.object();
            // The folder lies in the node's, which is deleted after Ctrl-C too.
            try (DemoCrew crew = new DemoCrew(session, node.url(), data.resolve("workers"))) {
                crew.start(3);
                result.set("webhook", new InboxRun(crew, files).run());
                result.set("wordCount", new WordCountRun(crew, files).run());
                result.put("killedWorkers", crew.killed());
            }
            right =
                    result.at("/webhook/right").asBoolean()
                            && result.at("/wordCount/right").asBoolean();
            session.output().object(result.put("right", right), WorkersDemoCommand::verdict);
            session.output().flush();
            if (right) {
                node.stopAndDelete();
            }
            return right ? ExitCode.OK : ExitCode.FAILED;
        } finally {
            if (!right) {
                session.say("  Data and logs are in " + data.getParent());
            }
        }
    }

    private static String verdict(ObjectNode result) {
        return result.path("right").asBoolean()
                ? "\n"
                        + result.path("killedWorkers")
                        + " workers were killed. No line was lost, and no word was counted twice.\n"
                : "\nWRONG: " + result + "\n";
    }
}
