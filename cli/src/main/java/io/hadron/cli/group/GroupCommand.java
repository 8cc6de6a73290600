package io.hadron.cli.group;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.Figures;
import io.hadron.operations.Report;
import io.hadron.operations.data.Starts;
import io.hadron.operations.group.GroupOperations;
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
    @Command(name = "list", aliases = "ls", description = "List consumer groups.")
    static final class ListGroups extends CliCommand {
        private static final Table TABLE =
                new Table(
                        Column.text("NAMESPACE", "namespace"),
                        Column.text("GROUP", "name"),
                        Column.text("STREAM", "stream"),
                        Column.flag("PAUSED", "paused"),
                        GroupText.total("MEMBERS", "members", GroupText::count),
                        GroupText.total("OUTSTANDING", "outstanding", GroupText::count),
                        GroupText.total("IN FLIGHT", "inFlight", GroupText::count),
                        GroupText.total("LAG", "lag", GroupText::count),
                        GroupText.total("LAG TIME", "lagMs", v -> Figures.age(v.asLong())),
                        Column.text("DEAD LETTERS TO", "deadLetter"));

        @Override
        protected int run(Session session) {
            return session.print(GroupOperations.list(session, session.listedNamespace()), TABLE);
        }
    }

    /** A command that acts on one group and prints its new state. */
    abstract static class OneGroup extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = "[NAMESPACE/]NAME")
        private String group = "";

        abstract Report<ObjectNode> act(Session session, String name);

        @Override
        protected int run(Session session) {
            Report<ObjectNode> report = act(session, session.group(group));
            session.output().object(report.json(), GroupText::of);
            return session.finish(report);
        }
    }

    @Command(name = "describe", description = "Show a group, partition by partition.")
    static final class Describe extends OneGroup {
        @Override
        Report<ObjectNode> act(Session session, String name) {
            return GroupOperations.describe(session, name);
        }
    }

    @Command(name = "pause", description = "Stop deliveries to a group until it is resumed.")
    static final class Pause extends OneGroup {
        @Override
        Report<ObjectNode> act(Session session, String name) {
            return GroupOperations.pause(session, name);
        }
    }

    @Command(name = "resume", description = "Resume deliveries after a pause.")
    static final class Resume extends OneGroup {
        @Override
        Report<ObjectNode> act(Session session, String name) {
            return GroupOperations.resume(session, name);
        }
    }

    @Command(
            name = "seek",
            description = {
                "Move a group to another position. Its next message is the one at that position.",
                "Unfinished messages before it are skipped, but delayed ones come when they are due.",
                "Consumers continue by themselves."
            })
    static final class Seek extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = "[NAMESPACE/]NAME")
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

        @Override
        protected int run(Session session) {
            String name = session.group(group);
            StartAt start = Starts.parse(session, "--to", to);
            Report<ObjectNode> report =
                    GroupOperations.seek(session, name, start, partition, dropDelayed);
            session.output().object(report.json(), GroupText::of);
            session.output().flush();
            return session.finish(report);
        }
    }

    @Command(
            name = "delete",
            description = {
                "Delete a group and its position. The stream keeps its messages.",
                "On a terminal, the command asks for confirmation."
            })
    static final class Delete extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = "[NAMESPACE/]NAME")
        private String group = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask for confirmation.")
        private boolean yes;

        @Option(
                names = "--take-over",
                description = "Delete the group even if a branch manages it.")
        private boolean takeOver;

        @Override
        protected int run(Session session) {
            String name = session.group(group);
            ObjectRef ref = session.names().ref("Group", name);
            String question = "Delete the group " + name + " and its position?";
            ObjectNode node =
                    GroupOperations.delete(
                            session, ref, takeOver, () -> Confirmation.ask(session, yes, question));
            session.output().object(node, n -> "Deleted group " + name + ".\n");
            return ExitCode.OK;
        }
    }
}
