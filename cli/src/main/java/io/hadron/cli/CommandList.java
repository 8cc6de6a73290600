package io.hadron.cli;

import io.hadron.cli.access.LoginCommand;
import io.hadron.cli.access.LogoutCommand;
import io.hadron.cli.access.TokenCommand;
import io.hadron.cli.access.UserCommand;
import io.hadron.cli.access.WhoAmICommand;
import io.hadron.cli.backup.BackupCommand;
import io.hadron.cli.cluster.ClusterCommand;
import io.hadron.cli.cluster.NodeCommand;
import io.hadron.cli.connector.ConnectorCommand;
import io.hadron.cli.data.PeekCommand;
import io.hadron.cli.data.PubCommand;
import io.hadron.cli.data.SubCommand;
import io.hadron.cli.demo.DemoCommand;
import io.hadron.cli.group.DlqCommand;
import io.hadron.cli.group.ExplainCommand;
import io.hadron.cli.group.GroupCommand;
import io.hadron.cli.job.JobCommand;
import io.hadron.cli.link.LinkCommand;
import io.hadron.cli.outbox.OutboxCommand;
import io.hadron.cli.pipeline.PipelineCommand;
import io.hadron.cli.plugin.PluginCommand;
import io.hadron.cli.schema.ApplyCommand;
import io.hadron.cli.schema.DeleteCommand;
import io.hadron.cli.schema.DescribeCommand;
import io.hadron.cli.schema.GetCommand;
import io.hadron.cli.schema.LintCommand;
import io.hadron.cli.schema.PlanCommand;
import io.hadron.cli.schema.ScheduleCommand;
import io.hadron.cli.schema.SchemaCommand;
import io.hadron.cli.schema.StreamCommand;
import io.hadron.cli.schema.WaitCommand;
import io.hadron.cli.tier.TierCommand;
import io.hadron.cli.tools.CertsCommand;
import io.hadron.cli.tools.CompletionCommand;
import io.hadron.cli.tools.ContextCommand;
import io.hadron.cli.tools.DoctorCommand;
import io.hadron.cli.tools.LauncherCommands;
import io.hadron.cli.topic.TopicCommand;
import io.hadron.cli.transaction.TxCommand;
import io.hadron.cli.worker.WorkerCommand;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The commands below the root. Reading all their options takes longer than most commands run. */
final class CommandList {
    private static final List<Class<?>> ALL =
            List.of(
                    DemoCommand.class,
                    PubCommand.class,
                    SubCommand.class,
                    PeekCommand.class,
                    StreamCommand.class,
                    PlanCommand.class,
                    ApplyCommand.class,
                    GetCommand.class,
                    DescribeCommand.class,
                    DeleteCommand.class,
                    WaitCommand.class,
                    LintCommand.class,
                    SchemaCommand.class,
                    GroupCommand.class,
                    DlqCommand.class,
                    ExplainCommand.class,
                    PipelineCommand.class,
                    ScheduleCommand.class,
                    TopicCommand.class,
                    TxCommand.class,
                    OutboxCommand.class,
                    WorkerCommand.class,
                    ConnectorCommand.class,
                    JobCommand.class,
                    PluginCommand.class,
                    ClusterCommand.class,
                    NodeCommand.class,
                    LinkCommand.class,
                    BackupCommand.class,
                    TierCommand.class,
                    LoginCommand.class,
                    LogoutCommand.class,
                    WhoAmICommand.class,
                    TokenCommand.class,
                    UserCommand.class,
                    CertsCommand.class,
                    DoctorCommand.class,
                    ContextCommand.class,
                    CompletionCommand.class,
                    LauncherCommands.Server.class,
                    LauncherCommands.Bench.class,
                    LauncherCommands.Simulate.class,
                    LauncherCommands.Harness.class,
                    LauncherCommands.Compat.class,
                    LauncherCommands.Test.class,
                    LauncherCommands.Release.class);

    private CommandList() {}

    /** Adds the commands that these arguments need; all of them if in doubt. */
    static void addTo(CommandLine root, List<String> arguments) {
        String first = arguments.isEmpty() ? "" : arguments.getFirst();
        if (arguments.size() == 1 && List.of("-h", "--help", "-V", "--version").contains(first)) {
            return;
        }
        for (Class<?> type : ALL) {
            if (about(type).name().equals(first) && type != CompletionCommand.class) {
                root.addSubcommand(type);
                return;
            }
        }
        ALL.forEach(root::addSubcommand);
    }

    /** Returns the first line of a command's description. */
    static String summary(String name) {
        return ALL.stream()
                .map(CommandList::about)
                .filter(command -> command.name().equals(name))
                .findFirst()
                .orElseThrow()
                .description()[0];
    }

    private static Command about(Class<?> type) {
        return Objects.requireNonNull(type.getAnnotation(Command.class));
    }
}
