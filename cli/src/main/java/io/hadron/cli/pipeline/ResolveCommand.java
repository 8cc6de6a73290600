package io.hadron.cli.pipeline;

import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.pipeline.InstanceOrders;
import io.hadron.operations.pipeline.Resolutions;
import io.hadron.operations.pipeline.ResolveResult;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron pipeline resolve}. */
@Command(
        name = "resolve",
        description = "End a parked stage with the outcome that you have looked up.")
final class ResolveCommand extends PipelineCommand.OfPipeline {
    @Parameters(
            index = "1",
            paramLabel = "INSTANCE",
            description = "PARTITION/OFFSET of its event.")
    private String id = "";

    @Parameters(index = "2", paramLabel = "STAGE", description = "The parked stage.")
    private String stage = "";

    @Option(
            names = "--outputs",
            paramLabel = "JSON",
            description =
                    "The work was done, with these outputs: {\"paid\": {\"value\": \"r1\"}}, or {} for none.")
    private @Nullable String outputs;

    @Option(
            names = "--reject",
            paramLabel = "WHY",
            description = "The work was not done, and the stage is given up.")
    private @Nullable String reject;

    @Option(
            names = "--index",
            paramLabel = "N",
            description = "The parked item of a stage with each, from 0.")
    private @Nullable Integer index;

    @Override
    int run(Session session, String name) {
        ResolveResult result =
                new InstanceOrders(session, name)
                        .resolve(id, stage, index, Resolutions.of(outputs, reject));
        String task = index == null ? stage : stage + "[" + index + "]";
        session.output()
                .object(
                        result,
                        _ ->
                                "Resolved "
                                        + task
                                        + " of "
                                        + name
                                        + " "
                                        + id
                                        + " as "
                                        + result.resolved()
                                        + ".\n");
        return ExitCode.OK;
    }
}
