package io.hadron.cli.pipeline;

import io.hadron.cli.session.Session;
import io.hadron.operations.Report;
import io.hadron.operations.pipeline.PipelineRun;
import io.hadron.operations.pipeline.RunResult;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron pipeline run}. */
@Command(name = "run", description = "Publish an event that starts an instance.")
final class RunCommand extends PipelineCommand.OfPipeline {
    @Parameters(index = "1", paramLabel = "VALUE", description = "The value of the event.")
    private String value = "";

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "The key of the event.")
    private @Nullable String key;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "The type of the event (default: the pipeline's only trigger).")
    private @Nullable String type;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "The id of the event. A repeat answers with the first instance.")
    private @Nullable String id;

    @Option(
            names = "--wait",
            description =
                    "Print the outputs at the end. Exits 1 if the instance parks or does not end as DONE, 4 for a duplicate without a known first instance, and 5 if it goes on after --timeout.")
    private boolean wait;

    @Override
    int run(Session session, String name) {
        Report<RunResult> report =
                new PipelineRun(session, name, () -> true)
                        .start(
                                new PipelineRun.Trigger(key, type, id),
                                value.getBytes(StandardCharsets.UTF_8),
                                wait ? session.timeout() : Duration.ZERO);
        session.output().object(report.json(), this::text);
        session.output().flush();
        return session.finish(report);
    }

    private String text(RunResult result) {
        String instance = result.pipeline() + " " + result.id();
        return wait
                ? instance
                        + "  "
                        + result.state()
                        + "\n"
                        + ValuesText.ofOutputs(
                                Objects.requireNonNullElse(result.outputs(), Map.of()))
                : "Published the event.\nNext: hadron pipeline show " + instance + "\n";
    }
}
