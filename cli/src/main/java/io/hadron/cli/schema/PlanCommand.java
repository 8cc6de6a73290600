package io.hadron.cli.schema;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.client.HadronClient;
import io.hadron.operations.schema.ChangeOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "plan",
        description = {
            "Show what apply would change, and which changes would lose data.",
            "Lists all problems with file and line. Changes nothing."
        })
public final class PlanCommand extends CliCommand {
    @Mixin private ChangeOptions changes = new ChangeOptions();

    @Override
    protected int run(Session session) throws Exception {
        // A missing node is reported before any input is read.
        HadronClient _ = session.client();
        return ChangePrinter.print(
                session,
                ChangeOperations.plan(session, changes.read(session), changes.leftovers()));
    }
}
