package io.hadron.cli.link;

import io.hadron.cli.output.Format;
import io.hadron.cli.schema.ChangePrinter;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.Session;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.link.MirrorResult;
import io.hadron.operations.link.Mirroring;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "mirror",
        description = {
            "Create mirrors of a source's streams or Kafka's topics, with their groups, pipelines, schedules and connectors.",
            "The link adds later ones by itself. Repeat the command for new streams and changed connectors."
        })
final class LinkMirrorCommand extends CliCommand {
    @Parameters(index = "0", paramLabel = "LINK", description = "Name of the link.")
    private String link = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "PATTERN",
            description =
                    "Streams of the source, such as shop/orders, 'shop/*' or '*/*'. For Kafka, topics such as orders or '*'.")
    private List<String> patterns = new ArrayList<>();

    @Option(
            names = "--records-only",
            description = "Leave out the groups, pipelines, schedules and connectors.")
    private boolean recordsOnly;

    @Option(
            names = {"--groups", "--pipelines", "--connectors"},
            hidden = true,
            description = "The default.")
    private boolean[] followers = {};

    @Option(
            names = "--dry-run",
            description =
                    "Only show the changes, and what would not carry over; with -o yaml, the documents.")
    private boolean dryRun;

    @Option(names = "--allow-data-loss", description = "Replace local objects of these names.")
    private boolean allowDataLoss;

    @Option(names = "--take-over", description = "Change objects even if a branch manages them.")
    private boolean takeOver;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    @Override
    protected int run(Session session) {
        if (recordsOnly && followers.length > 0) {
            throw OperationFailure.usage(
                    "--records-only excludes --groups, --pipelines and --connectors",
                    "leave them out");
        }
        var order =
                new Mirroring.Order(
                        link,
                        patterns,
                        session.target().namespace(),
                        recordsOnly,
                        allowDataLoss,
                        takeOver);
        if (dryRun && session.output().format() == Format.YAML) {
            Report<String> documents = Mirroring.documents(session, order);
            session.output().print(documents.json());
            return session.finish(documents);
        }
        return ChangePrinter.print(
                session,
                Mirroring.apply(session, order, dryRun, losses -> confirm(session, losses)),
                MirrorResult::plan);
    }

    private void confirm(Session session, List<String> losses) {
        losses.forEach(session::say);
        Confirmation.require(session, yes, "Replace this data with a copy from " + link + "?");
    }
}
