package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.AuditEntry;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "audit",
        description = {
            "List actions that may have lost data: forced recoveries, removed nodes that still"
                    + " held data, and power failures before all data was synced.",
            "The newest entries come last. Times are UTC. The cluster keeps the newest 1,000"
                    + " entries."
        })
final class AuditCommand extends CliCommand {
    static final Table TABLE =
            new Table(
                    Column.text("TIME", "time"),
                    Column.text("BY", "by"),
                    Column.text("ACTION", "action"),
                    Column.text("WHAT", "text"),
                    Column.text("REASON", "reason"));

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of entries, the newest ones (default: ${DEFAULT-VALUE}).")
    private int limit = 50;

    @Override
    protected int run(Session session) {
        if (limit < 1) {
            throw OperationFailure.usage("--limit must be at least 1", "hadron cluster audit");
        }
        session.output()
                .rows(session.admin().audit(limit).stream().map(AuditCommand::row).toList(), TABLE);
        return ExitCode.OK;
    }

    static ObjectNode row(AuditEntry entry) {
        return Json.object()
                .put("time", entry.time().truncatedTo(ChronoUnit.MILLIS).toString())
                .put("version", entry.version())
                .put("by", entry.by())
                .put("action", entry.action())
                .put("text", entry.text())
                .put("reason", entry.reason());
    }
}
