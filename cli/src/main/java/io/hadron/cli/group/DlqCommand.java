package io.hadron.cli.group;

import io.hadron.cli.output.RowPrinter;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.core.text.Plural;
import io.hadron.operations.Figures;
import io.hadron.operations.Report;
import io.hadron.operations.deadletter.Allowance;
import io.hadron.operations.deadletter.DeadLetterOperations;
import io.hadron.operations.deadletter.DeadLetterQueue;
import io.hadron.operations.deadletter.DeadLetterRow;
import io.hadron.operations.deadletter.Letter;
import io.hadron.operations.deadletter.LetterOwner;
import io.hadron.operations.deadletter.PurgeResult;
import io.hadron.operations.deadletter.RedriveOrder;
import io.hadron.operations.deadletter.RedriveResult;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands on dead letters. */
@Command(
        name = "dlq",
        description =
                "Show and send back dead letters: messages that a group or a pipeline gave up.",
        subcommands = {
            DlqCommand.ListQueues.class,
            DlqCommand.Show.class,
            DlqCommand.Redrive.class,
            DlqCommand.Purge.class
        })
public final class DlqCommand {
    private static final String OWNER =
            "[NAMESPACE/]NAME of a group or a pipeline; Pipeline/NAMESPACE/NAME if both exist.";

    @Command(
            name = "list",
            aliases = "ls",
            description =
                    "List groups and pipelines that have a dead-letter stream or have had a letter, with their numbers.")
    static final class ListQueues extends CliCommand {
        private static final Table<DeadLetterQueue> TABLE =
                new Table<>(
                        Column.text("NAMESPACE", DeadLetterQueue::namespace),
                        Column.text("GROUP", DeadLetterQueue::group),
                        Column.text("PIPELINE", DeadLetterQueue::pipeline),
                        Column.text("DEAD LETTERS ON", DeadLetterQueue::stream),
                        Column.number("RECORDS", DeadLetterQueue::records),
                        Column.number("TO REDRIVE", DeadLetterQueue::toRedrive));

        @Override
        protected int run(Session session) {
            List<DeadLetterQueue> rows =
                    DeadLetterOperations.list(session, session.listedNamespace());
            session.output().rows(rows, TABLE);
            rows.stream()
                    .filter(DeadLetterQueue::upperBound)
                    .map(DeadLetterQueue::stream)
                    .distinct()
                    .forEach(stream ->
                            session.say("The numbers for " + stream + " are upper bounds."));
            return ExitCode.OK;
        }
    }

    @Command(name = "show", description = "Show dead letters with origin and reason.")
    static final class Show extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP|PIPELINE", description = OWNER)
        private String group = "";

        @Option(
                names = {"--count", "--limit"},
                paramLabel = "N",
                defaultValue = "100",
                description = "Number of dead letters to show (default: 100).")
        private long count = 100;

        @Override
        protected int run(Session session) {
            LetterOwner owner = LetterOwner.find(session, session.names(), group);
            // Without a dead-letter stream, fail before an empty list is printed.
            var _ = owner.letters();
            try (RowPrinter<DeadLetterRow> rows = session.output().printer(Show::line)) {
                DeadLetterOperations.show(session, owner, count, rows::write);
            }
            return ExitCode.OK;
        }

        private static String line(DeadLetterRow letter) {
            String reason = letter.reason();
            return letter.stream()
                    + "/"
                    + letter.partition()
                    + "/"
                    + letter.offset()
                    + "  "
                    + (letter.stage() != null ? "stage " + letter.stage() : letter.cause())
                    + " after "
                    + Plural.of(letter.attempts(), "attempt")
                    + (reason.isEmpty() ? "" : " (" + reason + ")")
                    + ", from "
                    + letter.origin().stream()
                    + "/"
                    + letter.origin().partition()
                    + "/"
                    + letter.origin().offset()
                    + "  "
                    + letter.value();
        }
    }

    @Command(
            name = "redrive",
            description = {
                "Send dead letters back to the stream that they come from, each only" + " once.",
                "Dead letters that cannot be sent are listed and kept; the exit code is then 1.",
                "Only the group that has failed gets them again. Readers and Kafka's clients see every record.",
                "A pipeline's letter reopens its instance instead, unless --to is given.",
                "The dead letters remain until they are purged."
            })
    static final class Redrive extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP|PIPELINE", description = OWNER)
        private String group = "";

        @Option(
                names = "--to",
                paramLabel = "STREAM",
                description = "Send all dead letters to this stream instead.")
        private @Nullable String to;

        @Option(
                names = "--count",
                paramLabel = "N",
                description = "Largest number of dead letters to send.")
        private long count = Long.MAX_VALUE;

        @Option(
                names = "--letter",
                paramLabel = "PARTITION/OFFSET",
                description = "Only this letter of the dead-letter stream; may be repeated.")
        private List<String> letters = new ArrayList<>();

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                description = "Only the letters with exactly this reason.")
        private @Nullable String reason;

        @Option(
                names = "--all-groups",
                description =
                        "Let the stream's other groups and pipelines process the letters again too.")
        private boolean allGroups;

        @Override
        protected int run(Session session) throws Exception {
            LetterOwner owner = LetterOwner.find(session, session.names(), group);
            String target = to == null ? null : session.stream(to);
            var order =
                    new RedriveOrder(
                            target,
                            count,
                            letters.stream().map(Letter::parse).toList(),
                            reason,
                            "",
                            allGroups);
            Report<RedriveResult> report =
                    DeadLetterOperations.redrive(session, owner, order, Allowance.unlimited());
            session.output().object(report.json(), Redrive::text);
            return session.finish(report);
        }

        private static String text(RedriveResult result) {
            long before = result.sentBefore();
            long kept = result.kept();
            return Plural.of(result.redriven(), "dead letter was", "dead letters were")
                    + " sent back.\n"
                    + (before == 0 ? "" : Figures.count(before) + " had been sent before.\n")
                    + (kept == 0
                            ? ""
                            : Plural.of(kept, "was", "were") + " kept, for the reasons above.\n");
        }
    }

    @Command(
            name = "purge",
            description = {
                "Delete the dead letters of a group or a pipeline.",
                "The letters of others that share its dead-letter stream stay."
            })
    static final class Purge extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP|PIPELINE", description = OWNER)
        private String group = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask for confirmation.")
        private boolean yes;

        @Override
        protected int run(Session session) {
            LetterOwner owner = LetterOwner.find(session, session.names(), group);
            PurgeResult result =
                    DeadLetterOperations.purge(
                            session, owner, records -> confirm(session, records, owner));
            long purged = result.purged();
            session.output()
                    .object(
                            result,
                            _ ->
                                    Plural.of(purged, "dead letter was", "dead letters were")
                                            + " deleted.\n");
            return ExitCode.OK;
        }

        private void confirm(Session session, long records, LetterOwner owner) {
            Confirmation.require(
                    session,
                    yes,
                    "Delete %s of %s on %s?"
                            .formatted(
                                    Plural.of(records, "dead letter"),
                                    owner.name(),
                                    owner.letters()));
        }
    }
}
