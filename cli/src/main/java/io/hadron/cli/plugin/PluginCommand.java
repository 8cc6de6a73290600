package io.hadron.cli.plugin;

import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.plugin.PluginOperations;
import picocli.CommandLine.Command;

/** {@code hadron plugin}. */
@Command(
        name = "plugin",
        description = "Push jars and programs for workers to run, and list them.",
        subcommands = {PushCommand.class, PluginCommand.ListPlugins.class})
public final class PluginCommand {
    private static final Table TABLE =
            new Table(
                    Column.text("NAMESPACE", "namespace"),
                    Column.text("NAME", "name"),
                    Column.text("FORM", "form"),
                    Column.bytes("SIZE", "size"),
                    new Column("VERSIONS", row -> Figures.count(row.path("versions").size()), true),
                    Column.text("SHA256", "sha256"),
                    new Column(
                            "TYPES",
                            row ->
                                    row.path("types").isEmpty()
                                            ? "-"
                                            : String.join(",", Json.texts(row.path("types"))),
                            false));

    private PluginCommand() {}

    @Command(
            name = "list",
            description = "List the pushed plugins. With -o json, also their older versions.")
    static final class ListPlugins extends CliCommand {
        @Override
        protected int run(Session session) {
            session.output().rows(PluginOperations.list(session, session.listedNamespace()), TABLE);
            return ExitCode.OK;
        }
    }
}
