package io.hadron.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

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

    private record Tally(
            InboxRun.Tally webhook,
            WordCountRun.Tally wordCount,
            int killedWorkers,
            boolean right) {}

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
            Tally result;
            // The folder lies in the node's, which is deleted after Ctrl-C too.
            try (DemoCrew crew = new DemoCrew(session, node.url(), data.resolve("workers"))) {
                crew.start(3);
                InboxRun.Tally webhook = new InboxRun(crew, files).run();
                WordCountRun.Tally words = new WordCountRun(crew, files).run();
                result = new Tally(webhook, words, crew.killed(), webhook.right() && words.right());
            }
            right = result.right();
            session.output().object(result, WorkersDemoCommand::verdict);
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

    private static String verdict(Tally result) {
        return result.right()
                ? "\n"
                        + result.killedWorkers()
                        + " workers were killed. No line was lost, and no word was counted twice.\n"
                : "\nWRONG: " + Json.compact(result) + "\n";
    }
}
