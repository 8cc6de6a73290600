package io.hadron.cli.cluster;

import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.cluster.ClusterOperations;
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

        session.output().rows(ClusterOperations.audit(session, limit), TABLE);
        return ExitCode.OK;
    }
}
