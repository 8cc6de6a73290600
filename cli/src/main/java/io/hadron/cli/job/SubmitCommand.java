package io.hadron.cli.job;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.RetentionTime;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import io.hadron.operations.job.Job;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.job.JobStatus;
import io.hadron.operations.job.NewJob;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron job submit}. */
@Command(
        name = "submit",
        sortOptions = false,
        description = {
            "Start a job. Prints it after the listing of its input, or after 5 s.",
            "Example: hadron job submit words --run wordcount --path books --wait"
        })
final class SubmitCommand extends CliCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "A name that no job has.")
    private String name = "";

    @Option(
            names = "--run",
            required = true,
            paramLabel = "CODE",
            description = "wordcount, or a plugin: NAME or NAME@SHA256.")
    private String code = "";

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description =
                    "One task for each file in this folder, below the workers' --files or in the bucket.")
    private @Nullable String path;

    @Option(names = "--match", paramLabel = "GLOB", description = "Only files with such a name.")
    private @Nullable String match;

    @Option(
            names = "--bucket",
            paramLabel = "NAME",
            description = "Read the files from this S3 bucket.")
    private @Nullable String bucket;

    @Option(
            names = "--stream",
            paramLabel = "NAME",
            description = "One task for each record of this stream.")
    private @Nullable String stream;

    @Option(
            names = "--source",
            paramLabel = "TYPE",
            description = "Another source, such as a plugin.")
    private @Nullable String source;

    @Option(
            names = "--config",
            paramLabel = "NAME=VALUE",
            description = "A setting of the source. Repeatable.")
    private List<String> config = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description = "A setting of the code. Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--account",
            paramLabel = "NAME",
            description = "The Account with the endpoint and secrets.")
    private @Nullable String account;

    @Option(
            names = "--output-stream",
            paramLabel = "NAME",
            description = "The stream for the records that tasks emit.")
    private @Nullable String output;

    @Option(
            names = "--workers",
            paramLabel = "LABEL=VALUE",
            description = "Only workers with this label; name is one. Repeatable.")
    private List<String> workers = new ArrayList<>();

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description = "Most tasks at a time (default: 16).")
    private @Nullable Integer parallel;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Most calls a second to another system, from all workers together.")
    private @Nullable BigDecimal rate;

    @Option(
            names = "--attempts",
            paramLabel = "N",
            description = "Attempts of each task (default: 3).")
    private @Nullable Integer attempts;

    @Option(
            names = "--task-timeout",
            paramLabel = "TIME",
            description = "Time limit of an attempt (default: 1h).")
    private @Nullable Duration taskTimeout;

    @Option(
            names = "--lock",
            paramLabel = "NAME",
            description = "Wait for older jobs with this lock.")
    private @Nullable String lock;

    @Option(
            names = "--keep",
            converter = RetentionTime.class,
            paramLabel = "TIME",
            description = "Delete the job this long after its end (default: 7d).")
    private @Nullable Duration keep;

    @Option(
            names = "--wait",
            description =
                    "Print the job at its end, and exit 1 unless it is DONE. The job goes on after Ctrl-C or --timeout.")
    private boolean wait;

    @Override
    protected int run(Session session) throws InterruptedException {
        Job job = JobOperations.submit(session, session.names().ref("Job", name), spec());
        JobStatus status;
        try (JobWait progress = new JobWait(session, wait)) {
            status = wait ? job.awaitEnd(progress::goOn) : job.awaitListing(progress::show);
        }
        session.output().object(status.row(), JobText::of);
        return wait ? JobWait.exit(session, status) : ExitCode.OK;
    }

    private ObjectNode spec() {
        return new NewJob(Json.object())
                .text("run", code)
                .text("source", source)
                .pairs("config", "--config", config)
                .config("path", path)
                .config("match", match)
                .config("bucket", bucket)
                .config("stream", stream)
                .pairs("settings", "--set", settings)
                .pairs("workers", "--workers", workers)
                .text("account", account)
                .text("output", output)
                .text("lock", lock)
                .number("parallel", parallel)
                .number("rate", rate)
                .number("attempts", attempts)
                .duration("timeout", taskTimeout)
                .duration("keep", keep)
                .spec();
    }
}
