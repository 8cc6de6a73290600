package io.hadron.cli.pipeline;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Table;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceOverview;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.core.text.Plural;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.pipeline.CancelResult;
import io.hadron.operations.pipeline.InstanceChoice;
import io.hadron.operations.pipeline.InstanceHistory;
import io.hadron.operations.pipeline.InstanceOrders;
import io.hadron.operations.pipeline.PipelineOperations;
import io.hadron.operations.pipeline.PipelineStatus;
import io.hadron.operations.pipeline.RetryResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron pipeline}. */
@Command(
        name = "pipeline",
        description = "Show and steer pipelines, and work on their stages.",
        subcommands = {
            PipelineCommand.ListPipelines.class,
            InstancesCommand.Instances.class,
            InstancesCommand.Find.class,
            PipelineCommand.Show.class,
            RunCommand.class,
            PipelineCommand.Retry.class,
            ResolveCommand.class,
            PipelineCommand.Rerun.class,
            PipelineCommand.Cancel.class,
            PipelineCommand.Pause.class,
            PipelineCommand.Resume.class,
            WorkCommand.class
        })
public final class PipelineCommand {
    private PipelineCommand() {}

    @Command(name = "list", description = "List pipelines, with the figures of each stage.")
    static final class ListPipelines extends CliCommand {
        @Parameters(arity = "0..1", paramLabel = "PIPELINE", description = "Only this pipeline.")
        private @Nullable String pipeline;

        @Override
        protected int run(Session session) {
            // A missing node is reported before a wrong name.
            HadronClient _ = session.client();
            Report<List<PipelineStatus>> report =
                    pipeline == null
                            ? PipelineOperations.list(session, session.listedNamespace())
                            : PipelineOperations.listOne(session, session.pipeline(pipeline));
            if (!session.output().isTable()) {
                return session.print(report, new Table<>());
            }
            session.output()
                    .print(
                            report.json().stream()
                                    .map(PipelineText::of)
                                    .collect(Collectors.joining("\n")));
            return session.finish(report);
        }
    }

    /** A command about one pipeline. */
    abstract static class OfPipeline extends CliCommand {
        @Parameters(index = "0", paramLabel = "PIPELINE", description = "NAME or NAMESPACE/NAME.")
        private String pipeline = "";

        @Override
        protected final int run(Session session) throws Exception {
            String name = session.pipeline(pipeline);
            return run(session, name);
        }

        abstract int run(Session session, String name) throws Exception;
    }

    @Command(
            name = "show",
            description = "Show the timeline of an instance, and what it waits for.")
    static final class Show extends OfPipeline {
        @Parameters(
                index = "1",
                paramLabel = "INSTANCE",
                description = "PARTITION/OFFSET of its event.")
        private String id = "";

        @Option(
                names = "--values",
                description = "Add the event and the outputs, if you may consume them.")
        private boolean values;

        @Override
        int run(Session session, String name) {
            if (session.output().isTable()) {
                // The text needs the node's clock and the pipeline's workers, which the JSON lacks.
                PipelineAdmin admin = session.admin().pipelines();
                InstanceOverview overview = admin.overview(name, id);
                InstanceInfo info = overview.details().info();
                PipelineInfo figures = info.ended() == null ? admin.describe(name) : null;
                // A caller who sees the key may consume the input, and so may read its metadata.
                int partitions =
                        figures != null
                                        && info.event().key() != null
                                        && InstanceAdvice.awaitsEvent(info)
                                ? session.admin().metadata(List.of(figures.input())).stream()
                                        .mapToInt(input -> input.partitions().size())
                                        .sum()
                                : 0;
                session.output().print(Timeline.text(name, overview, figures, partitions));
                if (values) {
                    session.output()
                            .print(
                                    ValuesText.of(
                                            overview.details(),
                                            PipelineOperations.values(session, name, id)));
                }
            } else {
                InstanceHistory instance = PipelineOperations.instance(session, name, id);
                if (values) {
                    instance = instance.withValues(PipelineOperations.values(session, name, id));
                }
                session.output().object(instance, Objects::toString);
            }
            return ExitCode.OK;
        }
    }

    /** A command for named instances, or for all parked ones. */
    abstract static class OfInstances extends OfPipeline {
        @Parameters(
                index = "1..*",
                arity = "0..*",
                paramLabel = "INSTANCE",
                description = "PARTITION/OFFSET of its event.")
        private List<String> ids = new ArrayList<>();

        @Option(names = "--parked", description = "All instances with a parked stage.")
        private boolean parked;

        @Option(
                names = "--stage",
                paramLabel = "STAGE",
                description = "With --parked: only at this stage.")
        private String stage = "";

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                description = "With --parked: only those whose failure has exactly this text.")
        private @Nullable String reason;

        final boolean hasChoice() {
            return parked || !ids.isEmpty() || !stage.isEmpty() || reason != null;
        }

        final InstanceChoice choice(String name) {
            if (parked != ids.isEmpty() || (!parked && (!stage.isEmpty() || reason != null))) {
                throw OperationFailure.usage(
                        "name instances, or use --parked with or without --stage",
                        "hadron pipeline instances " + name + " --parked lists them");
            }
            return parked ? InstanceChoice.parked(stage, reason) : new InstanceChoice.Named(ids);
        }

        static int print(Session session, Report<?> report, long changed, String verb) {
            String line = Plural.of(changed, "instance") + " " + verb + ".\n";
            session.output().object(report.json(), _ -> line);
            session.output().flush();
            return session.finish(report);
        }
    }

    @Command(name = "retry", description = "Give parked stages all their attempts again.")
    static final class Retry extends OfInstances {
        @Option(names = "--latest", description = "Use the newest revision of the pipeline.")
        private boolean latest;

        @Override
        int run(Session session, String name) {
            Report<RetryResult> report =
                    new InstanceOrders(session, name).retry(choice(name), latest);
            return print(session, report, report.json().retried(), "retried");
        }
    }

    @Command(name = "cancel", description = "Stop open instances, and run their onFailure stages.")
    static final class Cancel extends OfInstances {
        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask.")
        private boolean yes;

        @Option(
                names = "--abandon",
                description = "End them and their children at once, and undo nothing.")
        private boolean abandon;

        @Option(names = "--compensate", description = "The default.")
        private boolean compensate;

        @Option(
                names = "--key",
                paramLabel = "KEY",
                description = "All open instances of this key.")
        private @Nullable String key;

        @Override
        int run(Session session, String name) {
            Report<CancelResult> report = cancel(session, name);
            return print(session, report, report.json().cancelled(), "cancelled");
        }

        private Report<CancelResult> cancel(Session session, String name) {
            if (abandon && compensate) {
                throw OperationFailure.usage(
                        "--abandon compensates nothing", "leave out --abandon or --compensate");
            }
            if (key != null) {
                if (hasChoice()) {
                    throw OperationFailure.usage(
                            "--key chooses the instances by itself",
                            "leave out INSTANCE, --parked, --stage and --reason");
                }
                return new InstanceOrders(session, name).cancelKey(key, !abandon);
            }
            InstanceChoice choice = choice(name);
            if (choice instanceof InstanceChoice.Parked) {
                String verb = abandon ? "Abandon" : "Cancel";
                Confirmation.ask(session, yes, verb + " the parked instances of " + name + "?");
            }
            return new InstanceOrders(session, name).cancel(choice, !abandon);
        }
    }

    @Command(name = "rerun", description = "Run an ended instance again, with its stored inputs.")
    static final class Rerun extends OfPipeline {
        @Parameters(
                index = "1",
                paramLabel = "INSTANCE",
                description = "PARTITION/OFFSET of its event.")
        private String id = "";

        @Option(
                names = "--from",
                paramLabel = "STAGE",
                description = "Only this stage and those after it.")
        private String from = "";

        @Option(names = "--latest", description = "Use the newest revision of the pipeline.")
        private boolean latest;

        @Override
        int run(Session session, String name) {
            session.output()
                    .object(
                            new InstanceOrders(session, name).rerun(id, from, latest),
                            run -> "Started " + name + " " + run.id() + ".\n");
            return ExitCode.OK;
        }
    }

    @Command(name = "pause", description = "Start no instances and hand out no tasks.")
    static final class Pause extends OfPipeline {
        @Override
        int run(Session session, String name) {
            session.output()
                    .object(PipelineOperations.pause(session, name), _ -> name + " is paused.\n");
            return ExitCode.OK;
        }
    }

    @Command(name = "resume", description = "End a pause.")
    static final class Resume extends OfPipeline {
        @Override
        int run(Session session, String name) {
            session.output()
                    .object(PipelineOperations.resume(session, name), _ -> name + " runs.\n");
            return ExitCode.OK;
        }
    }
}
