package io.hadron.cli.cluster;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.cluster.Securing;
import io.hadron.operations.cluster.SecurityReport;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "secure",
        description = {
            "Show each node's security mode, the callers that the mode required would refuse, and"
                    + " the next step.",
            "Once all nodes were in required, no node starts in a weaker mode."
        })
final class SecureCommand extends CliCommand {
    private static final Table<SecurityReport.Node> NODES =
            new Table<>(
                    Column.text("NODE", SecurityReport.Node::node),
                    Column.text("MODE", SecurityReport.Node::mode),
                    new Column<>("CLIENT TLS", SecureCommand::tls, false),
                    Column.text("SILENT", SecurityReport.Node::silence));
    private static final Table<SecurityReport.Warning> WARNINGS =
            new Table<>(
                    Column.text("NODE", SecurityReport.Warning::node),
                    Column.text("WARNING", SecurityReport.Warning::text));
    private static final Table<SecurityReport.Caller> CALLERS =
            new Table<>(
                    Column.text("NODE", SecurityReport.Caller::node),
                    Column.text("CALLER", SecurityReport.Caller::caller),
                    Column.text("CLIENT", SecurityReport.Caller::client),
                    Column.text("HOST", SecurityReport.Caller::host),
                    Column.flag("CONNECTED", SecurityReport.Caller::connected),
                    Column.millis("AGO", SecurityReport.Caller::agoMs),
                    Column.number("CALLS", SecurityReport.Caller::count),
                    Column.text("METHOD", SecurityReport.Caller::operation),
                    Column.text("REASON", SecurityReport.Caller::reason));
    private static final Table<SecurityReport.Credential> CREDENTIALS =
            new Table<>(
                    Column.text("NAME", SecurityReport.Credential::id),
                    new Column<>("ROLES", row -> String.join(", ", row.roles()), false),
                    Column.text("CREATED", SecurityReport.Credential::created));

    @Option(
            names = "--undo",
            description = "Let nodes start in weaker modes again. Running nodes keep their mode.")
    private boolean undo;

    @Override
    protected int run(Session session) {
        session.output()
                .object(
                        undo ? Securing.undo(session) : Securing.status(session),
                        SecureCommand::text);
        return ExitCode.OK;
    }

    private static String text(SecurityReport status) {
        return (status.secured()
                        ? "The cluster is secured: no node starts in a weaker mode.\n"
                        : "The cluster is not secured: nodes may start in weaker modes than required.\n")
                + section("", NODES, status.nodes(), 0)
                + section("", WARNINGS, status.warnings(), 0)
                + section(
                        "The mode required would refuse:\n",
                        CALLERS,
                        status.wouldRefuse(),
                        status.wouldRefuseOmitted())
                + section(
                        "Created without a token:\n",
                        CREDENTIALS,
                        status.madeAnonymously(),
                        status.madeAnonymouslyOmitted())
                + (status.detailed() ? "" : "\nOnly admins see callers, tokens and users.\n")
                + "\nNext: "
                + status.next()
                + "\n";
    }

    private static <T> String section(String title, Table<T> table, List<T> rows, long omitted) {
        return rows.isEmpty()
                ? ""
                : "\n"
                        + title
                        + table.render(rows)
                        + (omitted == 0 ? "" : "and " + omitted + " more\n");
    }

    private static String tls(SecurityReport.Node node) {
        if (!node.silence().isEmpty()) {
            return "?";
        }
        return node.tls() ? "yes" : "no";
    }
}
