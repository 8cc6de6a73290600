package io.hadron.cli.group;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.RowStream;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.data.Backlog;
import io.hadron.operations.data.RecordJson;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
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
    private static final long MOST_COUNTED = 100_000;

    /**
     * Returns the number of offsets in use on a stream. Control batches use offsets too, so there
     * may be fewer records.
     */
    static long offsets(Session session, String stream) {
        return session.admin().offsets(stream, StartAt.latest()).stream()
                .mapToLong(offsets -> offsets.committedEnd() - offsets.lowMark())
                .sum();
    }

    /**
     * Returns the number of records on a stream. For large streams, returns the number of offsets
     * instead, since counting would take long.
     */
    static long records(Session session, String stream) {
        long most = offsets(session, stream);
        if (most == 0 || most > MOST_COUNTED) {
            return most;
        }
        AtomicLong count = new AtomicLong();
        Backlog.read(session, stream, StartAt.first(), record -> count.incrementAndGet() > 0);
        return count.get();
    }

    @Command(
            name = "list",
            aliases = "ls",
            description =
                    "List groups and pipelines with a dead-letter stream, and the number of dead letters.")
    static final class ListQueues extends CliCommand {
        private static final Table TABLE =
                new Table(
                        Column.text("NAMESPACE", "namespace"),
                        Column.text("GROUP", "group"),
                        Column.text("PIPELINE", "pipeline"),
                        Column.text("DEAD LETTERS ON", "stream"),
                        Column.number("RECORDS", "records"),
                        Column.number("TO REDRIVE", "toRedrive"));

        @Override
        protected int run(Session session) {
            String given = session.options().namespace();
            List<GroupInfo> groups = session.admin().groups(given == null ? "" : given);
            List<ObjectNode> rows = new ArrayList<>();
            for (GroupInfo group : groups) {
                if (!group.deadLetter().isEmpty()) {
                    rows.add(row(session, LetterOwner.of(group), groups));
                }
            }
            session.admin().get("Pipeline", given == null ? "" : given, "").stream()
                    .map(LetterOwner::of)
                    .filter(owner -> !owner.deadLetter().isEmpty())
                    .forEach(owner -> rows.add(row(session, owner, groups)));
            session.output().rows(rows, TABLE);
            return ExitCode.OK;
        }

        private static ObjectNode row(Session session, LetterOwner owner, List<GroupInfo> all) {
            String stream = owner.letters();
            long records = records(session, stream);
            String redrive = owner.memory();
            long waiting =
                    all.stream()
                            .filter(other -> other.namespace().equals(owner.namespace()))
                            .filter(other -> other.name().equals(redrive))
                            .mapToLong(GroupInfo::lag)
                            .findFirst()
                            .orElse(records);
            ObjectNode row =
                    Json.object()
                            .put("namespace", owner.namespace())
                            .put("group", owner.pipeline() ? "" : owner.name())
                            .put("stream", stream)
                            .put("records", records)
                            .put("toRedrive", waiting);
            return owner.pipeline() ? row.put("pipeline", owner.name()) : row;
        }
    }

    @Command(name = "show", description = "Show dead letters with origin and reason.")
    static final class Show extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP|PIPELINE", description = LetterOwner.HELP)
        private String group = "";

        @Option(
                names = {"--count", "--limit"},
                paramLabel = "N",
                defaultValue = "100",
                description = "Number of dead letters to show (default: 100).")
        private long count = 100;

        @Override
        protected int run(Session session) {
            LetterOwner owner = LetterOwner.find(session, group);
            String stream = owner.letters();
            RecordJson records = new RecordJson(false);
            try (RowStream rows = session.output().stream(DeadLetters::line)) {
                Backlog.read(
                        session,
                        stream,
                        StartAt.first(),
                        record -> {
                            if (rows.written() < count && owner.owns(record)) {
                                rows.write(DeadLetters.json(record, records));
                            }
                            return rows.written() < count;
                        });
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "redrive",
            description = {
                "Send dead letters back to the stream that they come from, each only" + " once.",
                "Dead letters that cannot be sent are listed and kept; the exit code is then 1.",
                "All groups and pipelines of that stream receive them, and a pipeline runs all its stages again. The dead letters remain until they are"
                        + " purged."
            })
    static final class Redrive extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP|PIPELINE", description = LetterOwner.HELP)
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

        @Override
        protected int run(Session session) throws Exception {
            LetterOwner owner = LetterOwner.find(session, group);
            String target = to == null ? null : session.stream(to);
            Redriving.Result result = new Redriving(session, owner, target).run(count);
            session.output()
                    .object(
                            Json.object()
                                    .put(owner.kind(), owner.fullName())
                                    .put("from", owner.letters())
                                    .put("redriven", result.sent())
                                    .put("kept", result.kept()),
                            node ->
                                    Figures.count(result.sent())
                                            + " dead letters were sent back.\n"
                                            + (result.kept() == 0
                                                    ? ""
                                                    : Figures.count(result.kept())
                                                            + " were kept, for the reasons above.\n"));
            return result.kept() == 0 ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    @Command(
            name = "purge",
            description = {
                "Delete all records of a dead-letter stream.",
                "This includes the dead letters of other groups that share the stream."
            })
    static final class Purge extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP|PIPELINE", description = LetterOwner.HELP)
        private String group = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask for confirmation.")
        private boolean yes;

        @Override
        protected int run(Session session) {
            LetterOwner owner = LetterOwner.find(session, group);
            String stream = owner.letters();
            long records = records(session, stream);
            Confirmation.require(
                    session, yes, "Delete all " + records + " dead letters on " + stream + "?");
            boolean all = true;
            for (PartitionOffsets before : session.admin().offsets(stream, StartAt.latest())) {
                // Delete only the current records: letters that arrive in the meantime stay.
                all &=
                        session.admin().trim(stream, before.partition(), before.committedEnd())
                                >= before.committedEnd();
            }
            long purged = all ? records : Math.max(0, records - records(session, stream));
            session.output()
                    .object(
                            Json.object()
                                    .put(owner.kind(), owner.fullName())
                                    .put("stream", stream)
                                    .put("purged", purged),
                            node -> Figures.count(purged) + " dead letters were deleted.\n");
            return ExitCode.OK;
        }
    }
}
