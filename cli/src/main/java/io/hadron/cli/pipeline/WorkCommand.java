package io.hadron.cli.pipeline;

import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.HealthFlags;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.StopSignal;
import io.hadron.client.StageWorker;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.pipeline.TaskLines;
import io.hadron.worker.program.Program;
import io.hadron.worker.program.StagePrograms;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron pipeline work}. */
@Command(
        name = "work",
        description = {
            "Handle a stage with a program in any language.",
            "The program reads a task as one line of JSON, and prints one line: {\"outputs\": {NAME: {\"value\": ...}}}, {\"fail\": \"why\"}, {\"retryAfter\": \"10s\"}, {\"later\": \"30s\"}, which uses no attempt, or {\"reject\": \"why\"}. Before that it may print {\"extend\": \"5m\"}.",
            "A list is an array of records, and an absent output is left out. The task of an each stage has the fields item and index, and that of an onFailure stage has cause.",
            "Each task has its deadline, and cancelling. Print reject only if the work has certainly had no effect, and fail otherwise."
        })
final class WorkCommand extends PipelineCommand.OfPipeline {
    private static final int MAX_PARALLEL = 256;

    @Parameters(index = "1", paramLabel = "STAGE", description = "The stage.")
    private String stage = "";

    @Option(
            names = "--exec",
            required = true,
            paramLabel = "COMMAND",
            description = "Shell command. It runs once for each task, and must exit with 0.")
    private String command = "";

    @Option(
            names = "--lines",
            description = "Keep the program running: it answers each line with a line.")
    private boolean lines;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "Programs that run at the same time (default: 1).")
    private int parallel = 1;

    @Option(names = "--count", paramLabel = "N", description = "End after this many tasks.")
    private long count = Long.MAX_VALUE;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The worker's name in timelines (default: cli-PID).")
    private String worker = "cli-" + ProcessHandle.current().pid();

    @Option(names = "--json-values", description = "Embed JSON values instead of quoting them.")
    private boolean jsonValues;

    @Mixin private HealthFlags health = new HealthFlags();

    @Override
    int run(Session session, String name) {
        health.applyTo(session);
        if (parallel < 1 || parallel > MAX_PARALLEL || count < 1 || worker.length() > 100) {
            throw OperationFailure.usage(
                    "--parallel is 1 to "
                            + MAX_PARALLEL
                            + ", --count at least 1, and --name has at most 100 characters",
                    "correct the option");
        }
        AtomicLong begun = new AtomicLong();
        CompletableFuture<StageWorker> started = new CompletableFuture<>();
        try (StopSignal stop = new StopSignal(Program.STOP_SECONDS);
                StagePrograms programs =
                        new StagePrograms(command, lines, new TaskLines(jsonValues), session::say);
                StageWorker running =
                        session.client()
                                .stage(name, stage)
                                .name(worker)
                                .maxInFlight((int) Math.min(parallel, count))
                                .onError((what, error) ->
                                        session.say("warning: " + what + ": " + error.getMessage()))
                                .handle(task -> {
                                    if (begun.incrementAndGet() >= count) {
                                        started.join().close();
                                    }
                                    return programs.handle(task);
                                })) {
            started.complete(running);
            session.say("Working on " + stage + " of " + name + " as " + worker + ". Ctrl-C ends.");
            try {
                running.await();
            } catch (InterruptedException e) {
                if (!stop.stopped()) {
                    Thread.currentThread().interrupt();
                }
                programs.closeSoon();
            }
        }
        return ExitCode.OK;
    }
}
