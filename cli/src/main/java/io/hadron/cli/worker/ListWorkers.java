package io.hadron.cli.worker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.operations.Report;
import io.hadron.operations.worker.WorkerOperations;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "List the workers, also those that have died lately.")
final class ListWorkers extends CliCommand {
    private static final Table TABLE =
            new Table(
                    Column.text("NAMESPACE", "namespace"),
                    Column.text("NAME", "name"),
                    new Column("STATE", ListWorkers::state, false),
                    Column.number("SLOTS", "slots"),
                    Column.number("RUNNING", "running"),
                    Column.millis("SILENT", "silentMs"),
                    new Column("LABELS", ListWorkers::labels, false));

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            description = "List dead workers for this long. Default: 10m.")
    private Duration since = Duration.ofMinutes(10);

    @Override
    protected int run(Session session) {
        List<ObjectNode> rows = WorkerOperations.list(session, session.listedNamespace(), since);
        return session.print(
                Report.of(rows)
                        .withNoteIf(
                                rows.isEmpty(),
                                "No worker has reported. Start one: hadron worker run"),
                TABLE);
    }

    private static String state(JsonNode worker) {
        return worker.path("state").asText()
                + (worker.path("draining").asBoolean() ? " (draining)" : "")
                + (worker.path("stopped").asBoolean() ? " (stopped)" : "");
    }

    private static String labels(JsonNode worker) {
        return worker.path("labels").isEmpty()
                ? "-"
                : worker.path("labels")
                        .propertyStream()
                        .map(label -> label.getKey() + "=" + label.getValue().asText())
                        .collect(Collectors.joining(","));
    }
}
