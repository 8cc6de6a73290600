package io.hadron.cli.pipeline;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Table;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.HadronException;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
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
            PipelineCommand.Instances.class,
            PipelineCommand.Show.class,
            PipelineCommand.Retry.class,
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
            PipelineAdmin admin = session.admin().pipelines();
            List<PipelineInfo> all =
                    pipeline == null
                            ? admin.list(
                                    Objects.requireNonNullElse(session.options().namespace(), ""))
                            : List.of(admin.describe(session.pipeline(pipeline)));
            List<ObjectNode> rows = all.stream().map(PipelineJson::of).toList();
            if (session.output().isTable()) {
                session.output()
                        .print(
                                rows.stream()
                                        .map(PipelineJson::text)
                                        .collect(Collectors.joining("\n")));
            } else {
                session.output().rows(rows, new Table());
            }
            if (all.isEmpty()) {
                session.say(
                        "There are no pipelines. Apply a document of kind Pipeline; hadron demo pipeline shows one.");
            }
            boolean complete = all.stream().allMatch(info -> info.unanswered().isEmpty());
            if (!complete) {
                session.say(
                        "warning: the figures are incomplete, because partitions have not answered; see hadron cluster status");
            }
            return complete ? ExitCode.OK : ExitCode.UNAVAILABLE;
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
            name = "instances",
            description = "List the open instances, and the ended ones that are kept.")
    static final class Instances extends OfPipeline {
        @Option(names = "--parked", description = "Only those with a parked stage.")
        private boolean parked;

        @Option(names = "--open", description = "Only those that have not ended.")
        private boolean open;

        @Option(names = "--stage", paramLabel = "STAGE", description = "Only those at this stage.")
        private String stage = "";

        @Option(names = "--key", paramLabel = "KEY", description = "Only those of this key.")
        private @Nullable String key;

        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "At most this many (default: 1000).")
        private int limit = InstanceFilter.ALL.limit();

        @Override
        int run(Session session, String name) {
            if (limit < 1 || limit == Integer.MAX_VALUE) {
                throw OperationFailure.usage("--limit is out of range", "for instance --limit 100");
            }
            List<InstanceInfo> found =
                    session.admin()
                            .pipelines()
                            .instances(
                                    name, new InstanceFilter(parked, open, stage, key, limit + 1));
            session.output()
                    .rows(
                            found.stream()
                                    .limit(limit)
                                    .map(info -> InstanceJson.row(name, info))
                                    .toList(),
                            InstanceJson.TABLE);
            if (found.size() > limit) {
                session.say(
                        "There are more than "
                                + Figures.count(limit)
                                + "; raise --limit, or narrow the list.");
            }
            return ExitCode.OK;
        }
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

        @Override
        int run(Session session, String name) {
            PipelineAdmin admin = session.admin().pipelines();
            InstanceInfo info = admin.instance(name, id);
            session.output()
                    .object(
                            InstanceJson.whole(name, info),
                            _ ->
                                    Timeline.text(
                                            name,
                                            info,
                                            info.ended() == null ? admin.describe(name) : null));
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

        /** Changes the instances. One that cannot be changed does not stop the others. */
        final int change(
                Session session,
                String name,
                String verb,
                Predicate<String> one,
                ToLongFunction<String> all) {
            if (parked != ids.isEmpty() || (!parked && !stage.isEmpty())) {
                throw OperationFailure.usage(
                        "name instances, or use --parked with or without --stage",
                        "hadron pipeline instances " + name + " --parked lists them");
            }
            long changed = parked ? all.applyAsLong(stage) : 0;
            if (parked
                    && changed == 0
                    && session.admin().pipelines().describe(name).instances().parked() > 0) {
                session.say(
                        "The parked instances are at other stages, or can only be cancelled: hadron pipeline instances "
                                + name
                                + " --parked");
            }
            RuntimeException failure = null;
            for (String id : ids) {
                try {
                    if (!one.test(id)) {
                        throw OperationFailure.failed(
                                name + " " + id + " is not parked",
                                "hadron pipeline show " + name + " " + id);
                    }
                    changed++;
                } catch (HadronException.NotFound
                        | HadronException.Conflict
                        | HadronException.Invalid
                        | OperationFailure e) {
                    if (failure != null) {
                        session.say("error: " + failure.getMessage());
                    }
                    failure = e;
                }
            }
            String line =
                    Figures.count(changed)
                            + (changed == 1 ? " instance " : " instances ")
                            + verb
                            + ".\n";
            if (failure == null || changed > 0) {
                session.output()
                        .object(Json.object().put("pipeline", name).put(verb, changed), _ -> line);
                session.output().flush();
            }
            if (failure != null) {
                throw failure;
            }
            return ExitCode.OK;
        }

        final boolean isForAll() {
            return parked && ids.isEmpty();
        }
    }

    @Command(name = "retry", description = "Give parked stages all their attempts again.")
    static final class Retry extends OfInstances {
        @Override
        int run(Session session, String name) {
            return change(
                    session,
                    name,
                    "retried",
                    id -> session.admin().pipelines().retry(name, id),
                    stage -> session.admin().pipelines().retryParked(name, stage));
        }
    }

    @Command(name = "cancel", description = "End open instances. Their committed outputs stay.")
    static final class Cancel extends OfInstances {
        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        int run(Session session, String name) {
            if (isForAll()) {
                Confirmation.ask(session, yes, "Cancel the parked instances of " + name + "?");
            }
            return change(
                    session,
                    name,
                    "cancelled",
                    id -> {
                        session.admin().pipelines().cancel(name, id);
                        return true;
                    },
                    stage -> session.admin().pipelines().cancelParked(name, stage));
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

        @Override
        int run(Session session, String name) {
            String run = session.admin().pipelines().rerun(name, id, from);
            session.output()
                    .object(
                            Json.object().put("pipeline", name).put("id", run),
                            _ -> "Started " + name + " " + run + ".\n");
            return ExitCode.OK;
        }
    }

    @Command(name = "pause", description = "Start no instances and hand out no tasks.")
    static final class Pause extends OfPipeline {
        @Override
        int run(Session session, String name) {
            session.admin().pipelines().pause(name);
            session.output()
                    .object(
                            Json.object().put("pipeline", name).put("paused", true),
                            _ -> name + " is paused.\n");
            return ExitCode.OK;
        }
    }

    @Command(name = "resume", description = "End a pause.")
    static final class Resume extends OfPipeline {
        @Override
        int run(Session session, String name) {
            session.admin().pipelines().resume(name);
            session.output()
                    .object(
                            Json.object().put("pipeline", name).put("paused", false),
                            _ -> name + " runs.\n");
            return ExitCode.OK;
        }
    }
}
