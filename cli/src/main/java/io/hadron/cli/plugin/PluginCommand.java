package io.hadron.cli.plugin;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.plugin.PluginOperations;
import io.hadron.operations.plugin.PluginRow;
import picocli.CommandLine.Command;

/** {@code hadron plugin}. */
@Command(
        name = "plugin",
        description = "Push jars and programs for workers to run, and list them.",
        subcommands = {PushCommand.class, PluginCommand.ListPlugins.class})
public final class PluginCommand {
    private static final Table<PluginRow> TABLE =
            new Table<>(
                    Column.text("NAMESPACE", PluginRow::namespace),
                    Column.text("NAME", PluginRow::name),
                    Column.text("FORM", PluginRow::form),
                    Column.bytes("SIZE", PluginRow::size),
                    Column.number("VERSIONS", row -> row.versions().size()),
                    Column.text("SHA256", PluginRow::sha256),
                    Column.text("TYPES", row -> String.join(",", row.types())));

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
