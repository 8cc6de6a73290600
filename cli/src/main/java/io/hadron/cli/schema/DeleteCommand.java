package io.hadron.cli.schema;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.schema.ChangeOperations;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "delete",
        description = "Delete objects, all or none. Objects that hold data need --allow-data-loss.")
public final class DeleteCommand extends CliCommand {
    @Parameters(
            paramLabel = "KIND/NS/NAME",
            arity = "1..*",
            description = "The objects; KIND NAME... also works.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--allow-data-loss", description = "Delete streams with their records.")
    private boolean allowDataLoss;

    @Option(names = "--take-over", description = "Delete objects even if a branch manages them.")
    private boolean takeOver;

    @Option(
            names = {"--ignore-not-found", "--if-exists"},
            description = "Ignore objects that do not exist.")
    private boolean ignoreMissing;

    @Override
    protected int run(Session session) {
        List<ObjectRef> refs = session.names().list(words);
        return ChangePrinter.print(
                session,
                ChangeOperations.delete(session, refs, allowDataLoss, takeOver, ignoreMissing));
    }
}
