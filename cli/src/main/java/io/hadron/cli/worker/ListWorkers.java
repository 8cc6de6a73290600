package io.hadron.cli.worker;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.Report;
import io.hadron.operations.worker.WorkerOperations;
import io.hadron.operations.worker.WorkerRow;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "List the workers, also those that have died lately.")
final class ListWorkers extends CliCommand {
    private static final Table<WorkerRow> TABLE =
            new Table<>(
                    Column.text("NAMESPACE", WorkerRow::namespace),
                    Column.text("NAME", WorkerRow::name),
                    new Column<>("STATE", ListWorkers::state, false),
                    Column.number("SLOTS", WorkerRow::slots),
                    Column.number("RUNNING", WorkerRow::running),
                    Column.millis("SILENT", WorkerRow::silentMs),
                    new Column<>("LABELS", ListWorkers::labels, false));

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            description = "List dead workers for this long. Default: 10m.")
    private Duration since = Duration.ofMinutes(10);

    @Override
    protected int run(Session session) {
        List<WorkerRow> rows = WorkerOperations.list(session, session.listedNamespace(), since);
        return session.print(
                Report.of(rows)
                        .withNoteIf(
                                rows.isEmpty(),
                                "No worker has reported. Start one: hadron worker run"),
                TABLE);
    }

    private static String state(WorkerRow worker) {
        return worker.state()
                + (worker.draining() ? " (draining)" : "")
                + (worker.stopped() ? " (stopped)" : "");
    }

    private static String labels(WorkerRow worker) {
        return worker.labels().isEmpty()
                ? "-"
                : worker.labels().entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .collect(Collectors.joining(","));
    }
}
