package io.hadron.cli.group;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Patience;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.operations.Figures;
import io.hadron.operations.Report;
import io.hadron.operations.data.Starts;
import io.hadron.operations.finding.HoldFindings;
import io.hadron.operations.group.DeletedGroup;
import io.hadron.operations.group.GroupDetails;
import io.hadron.operations.group.GroupFigures;
import io.hadron.operations.group.GroupOperations;
import io.hadron.operations.group.GroupRow;
import io.hadron.operations.group.KafkaGroups;
import io.hadron.operations.group.MovedGroup;
import io.hadron.operations.group.ShareGroupTopics;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands on consumer groups. */
@Command(
        name = "group",
        description = "Show and manage consumer groups.",
        subcommands = {
            GroupCommand.ListGroups.class,
            GroupCommand.Describe.class,
            NextCommand.class,
            DelayedCommand.class,
            GroupCommand.Seek.class,
            GroupCommand.Pause.class,
            GroupCommand.Resume.class,
            GroupCommand.Delete.class
        })
public final class GroupCommand {
    private static final String ANY_GROUP = "[NAMESPACE/]NAME, or kafka:ID";

    private static int print(Session session, Report<GroupDetails> group) {
        return print(session, group, Function.identity());
    }

    private static <T> int print(
            Session session, Report<T> report, Function<T, GroupDetails> group) {
        session.output().object(report.json(), group.andThen(GroupText::of));
        session.output().flush();
        return session.finish(report);
    }

    @Command(name = "list", aliases = "ls", description = "List consumer groups.")
    static final class ListGroups extends CliCommand {
        private static final Table<GroupRow> TABLE =
                new Table<>(
                        Column.text("NAMESPACE", GroupRow::namespace),
                        Column.text("GROUP", GroupRow::name),
                        Column.text("STREAM", GroupRow::stream),
                        Column.flag("PAUSED", GroupRow::paused),
                        GroupText.total("MEMBERS", GroupFigures::members, Figures::count),
                        GroupText.total("OUTSTANDING", GroupFigures::outstanding, Figures::count),
                        GroupText.total("IN FLIGHT", GroupFigures::inFlight, Figures::count),
                        GroupText.total("LAG", GroupFigures::lag, Figures::count),
                        GroupText.total("LAG TIME", GroupFigures::lagMs, Figures::age),
                        Column.text("DEAD LETTERS TO", GroupRow::deadLetter));

        @Override
        protected int run(Session session) {
            return session.print(GroupOperations.list(session, session.listedNamespace()), TABLE);
        }
    }

    /** A command that acts on one group and prints its new state. */
    abstract static class OneGroup extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = "[NAMESPACE/]NAME")
        private String group = "";

        abstract Report<GroupDetails> act(Session session, String name);

        @Override
        protected int run(Session session) {
            return print(session, act(session, session.group(group)));
        }
    }

    @Command(name = "describe", description = "Show a group, partition by partition.")
    static final class Describe extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = ANY_GROUP)
        private String group = "";

        @Override
        protected int run(Session session) {
            KafkaGroupName kafka = session.names().kafkaGroup(group);
            if (kafka != null) {
                return print(session, KafkaGroups.describe(session, kafka));
            }
            Report<GroupDetails> found = GroupOperations.describe(session, session.group(group));
            ShareGroupTopics.sayOthers(session, found.json().namespace(), found.json().name());
            HoldFindings.say(
                    session, new ObjectRef("Group", found.json().namespace(), found.json().name()));
            return print(session, found);
        }
    }

    @Command(name = "pause", description = "Stop deliveries to a group until it is resumed.")
    static final class Pause extends OneGroup {
        @Override
        Report<GroupDetails> act(Session session, String name) {
            return GroupOperations.pause(session, name);
        }
    }

    @Command(name = "resume", description = "Resume deliveries after a pause.")
    static final class Resume extends OneGroup {
        @Override
        Report<GroupDetails> act(Session session, String name) {
            return GroupOperations.resume(session, name);
        }
    }

    @Command(
            name = "seek",
            description = {
                "Move a group to another position. Its next message is the one at that position.",
                "Unfinished messages before it are skipped, but delayed ones come when they are due.",
                "Consumers continue by themselves. Kafka's consumers must be stopped first."
            })
    static final class Seek extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = ANY_GROUP)
        private String group = "";

        @Option(
                names = "--drop-delayed",
                description = "Also skip the delayed messages before the position.")
        private boolean dropDelayed;

        @Option(
                names = "--to",
                paramLabel = "first|latest|OFFSET|TIME",
                required = true,
                description = "New position; 15m means fifteen minutes ago.")
        private String to = "";

        @Option(
                names = {"-p", "--partition"},
                paramLabel = "N",
                description = "Only in this partition.")
        private @Nullable Integer partition;

        @Option(
                names = "--stream",
                paramLabel = "STREAM",
                description = "Only in this stream of a group kafka:ID.")
        private @Nullable String stream;

        @Override
        protected int run(Session session) {
            KafkaGroupName kafka = session.names().kafkaGroup(group);
            StartAt start = Starts.parse(session, "--to", to);
            if (kafka != null) {
                return print(
                        session,
                        KafkaGroups.seek(
                                session, kafka, KafkaGroups.move(kafka, start, stream, partition)),
                        MovedGroup::group);
            }
            KafkaGroups.requireNoStream(stream);
            try (Patience patience =
                    new Patience(
                            session.env(),
                            dropDelayed
                                    ? "Moving the group"
                                    : "Moving the group; a large backlog is searched for delayed messages first, unless you add --drop-delayed")) {
                return print(
                        session,
                        GroupOperations.seek(
                                session, session.group(group), start, partition, dropDelayed),
                        MovedGroup::group);
            }
        }
    }

    @Command(
            name = "delete",
            description = {
                "Delete a group and its position. The stream keeps its messages.",
                "On a terminal, the command asks for confirmation."
            })
    static final class Delete extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = ANY_GROUP)
        private String group = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask for confirmation.")
        private boolean yes;

        @Option(
                names = "--take-over",
                description = "Delete the group even if a branch manages it.")
        private boolean takeOver;

        @Option(
                names = "--allow-data-loss",
                description = "Also delete its own dead letters that nobody has redriven.")
        private boolean allowDataLoss;

        @Override
        protected int run(Session session) {
            KafkaGroupName kafka = session.names().kafkaGroup(group);
            String name = kafka == null ? session.group(group) : kafka.toString();
            String question = "Delete the group " + name + " and its position?";
            Runnable confirm = () -> Confirmation.ask(session, yes, question);
            DeletedGroup deleted =
                    kafka == null
                            ? GroupOperations.delete(
                                    session,
                                    session.names().ref("Group", name),
                                    allowDataLoss,
                                    takeOver,
                                    confirm)
                            : KafkaGroups.delete(session, kafka, confirm);
            session.output().object(deleted, _ -> "Deleted group " + name + ".\n");
            return ExitCode.OK;
        }
    }
}
