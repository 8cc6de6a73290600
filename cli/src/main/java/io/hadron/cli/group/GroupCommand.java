package io.hadron.cli.group;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.SeekOptions;
import io.hadron.client.admin.SeekResult;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.Starts;
import java.util.List;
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
                        GroupJson.total("MEMBERS", "members", GroupJson::count),
                        GroupJson.total("OUTSTANDING", "outstanding", GroupJson::count),
                        GroupJson.total("IN FLIGHT", "inFlight", GroupJson::count),
                        GroupJson.total("LAG", "lag", GroupJson::count),
                        GroupJson.total("LAG TIME", "lagMs", v -> Figures.age(v.asLong())),
                        Column.text("DEAD LETTERS TO", "deadLetter"));

        @Override
        protected int run(Session session) {
            String given = session.options().namespace();
            List<GroupInfo> groups = session.admin().groups(given == null ? "" : given);
            session.output().rows(groups.stream().map(group -> row(group, groups)).toList(), TABLE);
            return GroupJson.tell(session, groups);
        }

        /** The group of a redrive has no consumer that could lag. */
        private static ObjectNode row(GroupInfo group, List<GroupInfo> all) {
            ObjectNode row = GroupJson.brief(group);
            return Redriving.isItsGroup(group, all) ? row.put("lag", 0).put("lagMs", 0) : row;
        }
    }

    /** A command that acts on one group and prints its new state. */
    abstract static class OneGroup extends CliCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = "[NAMESPACE/]NAME")
        private String group = "";

        abstract GroupInfo act(Session session, String name);

        @Override
        protected int run(Session session) {
            GroupInfo info = act(session, session.group(group));
            ObjectNode node = GroupJson.of(info);
            session.output().object(node, GroupJson::text);
            return GroupJson.tell(session, List.of(info));
        }
    }

    @Command(name = "describe", description = "Show a group, partition by partition.")
    static final class Describe extends OneGroup {
        @Override
        GroupInfo act(Session session, String name) {
            return session.admin().group(name);
        }
    }

    @Command(name = "pause", description = "Stop deliveries to a group until it is resumed.")
    static final class Pause extends OneGroup {
        @Override
        GroupInfo act(Session session, String name) {
            GroupInfo paused = session.admin().pause(name);
            session.say(
                    "Members still process the messages that they hold, up to their maxInFlight.");
            return paused;
        }
    }

    @Command(name = "resume", description = "Resume deliveries after a pause.")
    static final class Resume extends OneGroup {
        @Override
        GroupInfo act(Session session, String name) {
            return session.admin().resume(name);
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
            GroupInfo before = session.admin().group(name);
            Starts.check(session, "--to", start, streamOf(before));
            int last = before.partitionCount() - 1;
            if (partition != null && (partition < 0 || partition > last)) {
                throw new OperationFailure(
                        FailureKind.NOT_FOUND,
                        "the stream of " + name + " has no partition " + partition,
                        "its partitions are 0 to " + last);
            }
            SeekResult result =
                    session.admin()
                            .seek(
                                    name,
                                    start,
                                    new SeekOptions(
                                            partition == null ? -1 : partition, dropDelayed));
            ObjectNode node = GroupJson.of(result.group()).put("keptDelayed", result.keptDelayed());
            result.warnings().forEach(node.putArray("warnings")::add);
            session.output().object(node, GroupJson::text);
            session.output().flush();
            result.warnings().forEach(warning -> session.say("warning: " + warning));
            if (result.keptDelayed() > 0) {
                session.say(
                        result.keptDelayed()
                                + " delayed messages before the new position still come when they are due; --drop-delayed skips them too");
            }
            return GroupJson.tell(session, List.of(result.group()));
        }

        private static String streamOf(GroupInfo group) {
            return group.namespace() + "/" + group.stream();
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
            session.admin().group(name);
            Confirmation.ask(session, yes, "Delete the group " + name + " and its position?");
            session.admin().delete(List.of(ref), true, takeOver).changes().stream()
                    .flatMap(change -> change.warnings().stream())
                    .forEach(warning -> session.say("warning: " + warning));
            ObjectNode node = Json.object().put("object", ref.toString()).put("deleted", true);
            session.output().object(node, n -> "Deleted group " + name + ".\n");
            return ExitCode.OK;
        }
    }
}
