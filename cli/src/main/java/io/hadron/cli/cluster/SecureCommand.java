package io.hadron.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import io.hadron.operations.cluster.Securing;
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
    private static final Table NODES =
            new Table(
                    Column.text("NODE", "node"),
                    Column.text("MODE", "mode"),
                    new Column("CLIENT TLS", SecureCommand::tls, false),
                    Column.text("SILENT", "silence"));
    private static final Table WARNINGS =
            new Table(Column.text("NODE", "node"), Column.text("WARNING", "text"));
    private static final Table CALLERS =
            new Table(
                    Column.text("NODE", "node"),
                    Column.text("CALLER", "caller"),
                    Column.text("CLIENT", "client"),
                    Column.text("HOST", "host"),
                    Column.flag("CONNECTED", "connected"),
                    Column.millis("AGO", "agoMs"),
                    Column.number("CALLS", "count"),
                    Column.text("METHOD", "operation"),
                    Column.text("REASON", "reason"));
    private static final Table CREDENTIALS =
            new Table(
                    Column.text("NAME", "id"),
                    new Column(
                            "ROLES",
                            row -> String.join(", ", Json.texts(row.path("roles"))),
                            false),
                    Column.text("CREATED", "created"));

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

    private static String text(JsonNode status) {
        return (status.path("secured").asBoolean()
                        ? "The cluster is secured: no node starts in a weaker mode.\n"
                        : "The cluster is not secured: nodes may start in weaker modes than required.\n")
                + section("", NODES, status, "nodes")
                + section("", WARNINGS, status, "warnings")
                + section("The mode required would refuse:\n", CALLERS, status, "wouldRefuse")
                + section("Created without a token:\n", CREDENTIALS, status, "madeAnonymously")
                + (status.path("detailed").asBoolean()
                        ? ""
                        : "\nOnly admins see callers, tokens and users.\n")
                + "\nNext: "
                + status.path("next").asText()
                + "\n";
    }

    private static String section(String title, Table table, JsonNode status, String field) {
        List<JsonNode> rows = status.path(field).valueStream().toList();
        long omitted = status.path(field + "Omitted").asLong();
        return rows.isEmpty()
                ? ""
                : "\n"
                        + title
                        + table.render(rows)
                        + (omitted == 0 ? "" : "and " + omitted + " more\n");
    }

    private static String tls(JsonNode node) {
        if (!node.path("silence").asText().isEmpty()) {
            return "?";
        }
        return node.path("tls").asBoolean() ? "yes" : "no";
    }
}
