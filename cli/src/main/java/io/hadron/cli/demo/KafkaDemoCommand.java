package io.hadron.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.cli.demo.kafka.KafkaApplication;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.WarningLog;
import io.hadron.operations.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code hadron demo kafka}. */
@Command(
        name = "kafka",
        description = {
            "Show Kafka's own Java client on three nodes, and kill one in the middle.",
            "Produces 20,000 flights and consumes them in a group, while the node that leads the most partitions is killed. Then reads them with Hadron's client, and checks both results against the file."
        })
final class KafkaDemoCommand extends CliCommand {
    private static final int NODES = 3;

    @Override
    protected int run(Session session) throws Exception {
        List<Map.Entry<String, String>> flights =
                DemoInput.read(DemoInput.flights(DemoCommand.home())).lines().stream()
                        .map(line -> Map.entry(line.key(), new String(line.value(), UTF_8)))
                        .toList();
        // The client would warn of each attempt to reach the killed node.
        WarningLog.silence(KafkaApplication.LOGGERS);
        Path data = Files.createTempDirectory("hadron-demo-").resolve("cluster");
        boolean right = false;
        session.say("Starting " + NODES + " nodes ...");
        try (DemoNode cluster = DemoNode.startWithKafka(data, NODES)) {
            KafkaRun.Tally result = new KafkaRun(session, flights).run(cluster);
            right = result.right();
            session.output().object(result, KafkaDemoCommand::verdict);
            session.output().flush();
            if (right) {
                cluster.stopAndDelete();
            }
            return right ? ExitCode.OK : ExitCode.FAILED;
        } finally {
            if (!right) {
                session.say("  Data and log are in " + data.getParent());
            }
        }
    }

    private static String verdict(KafkaRun.Tally result) {
        return result.right()
                ? "\nNo flight was lost or repeated, and the flights of each airport kept their order.\n"
                : "\nWRONG: " + Json.compact(result) + "\n";
    }
}
