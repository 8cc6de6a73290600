package io.hadron.cli.schema;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.ChangeSet;
import io.hadron.operations.schema.ChangeOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "apply",
        description = {
            "Create or change objects as the documents describe: all changes or none.",
            "Repeating the command changes nothing. Changes that lose data need --allow-data-loss."
        })
public final class ApplyCommand extends CliCommand {
    @Mixin private ChangeOptions changes = new ChangeOptions();

    @Option(names = "--dry-run", description = "Only show the changes, like plan.")
    private boolean dryRun;

    @Override
    protected int run(Session session) throws Exception {
        ChangeSet set = changes.read(session);
        return ChangePrinter.print(
                session,
                dryRun
                        ? ChangeOperations.plan(session, set, changes.leftovers())
                        : ChangeOperations.apply(session, set, changes.leftovers()));
    }
}
