package io.hadron.cli.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.cli.output.Format;
import io.hadron.cli.output.Output;
import io.hadron.cli.output.RowPrinter;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.job.Job;
import io.hadron.operations.job.JobStatus;
import io.hadron.operations.job.JobTaskResult;
import io.hadron.operations.job.ResultJson;
import io.hadron.operations.work.StoredResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron job result}. */
@Command(
        name = "result",
        description = {
            "Print the result of a job, byte for byte unless -o is given.",
            "Without a result it prints the job, and exits 5, or 1 if the job has failed or was cancelled."
        })
final class ResultCommand extends CliCommand {
    private static final int SHOWN_BYTES = 200;

    /** The text reads only the beginning of the stored result. */
    record Shown(@JsonUnwrapped JobTaskResult row, @JsonIgnore StoredResult stored) {}

    @Parameters(index = "0", paramLabel = "NAME", description = "The job.")
    private String name = "";

    @Option(names = "--wait", description = "Wait for the job's end.")
    private boolean wait;

    @Option(
            names = "--tasks",
            description = "Print the result of each task as it arrives, until the job ends.")
    private boolean tasks;

    @Option(names = "--ordered", description = "Like --tasks, in the order of the input.")
    private boolean ordered;

    @Override
    protected int run(Session session) throws IOException, InterruptedException {
        Job job = Job.withResults(session, session.names().ref("Job", name));
        return JobWait.exit(
                session, tasks || ordered ? printTasks(session, job) : printResult(session, job));
    }

    private JobStatus printResult(Session session, Job job)
            throws IOException, InterruptedException {
        JobStatus status;
        try (JobWait progress = new JobWait(session, true)) {
            status = job.awaitEnd(now -> wait && progress.goOn(now));
        }
        StoredResult result = status.result();
        if (result == null) {
            session.output().object(status.row(), JobText::of);
        } else if (session.output().formatOr(Format.TABLE) == Format.TABLE) {
            printBytes(session, job, result);
        } else {
            // JSON is also YAML, and needs no tree in memory.
            Json.write(ResultJson.ofJob(job.streams(), result), session.env().out());
            session.output().line("");
        }
        return status;
    }

    private static void printBytes(Session session, Job job, StoredResult result)
            throws IOException {
        boolean terminal = session.env().terminals().out();
        if (terminal && result.form() == StoredResult.Form.BINARY) {
            throw OperationFailure.usage(
                    "the result is not text",
                    "redirect the output to a file, or add -o json for Base64");
        }
        byte[] part = new byte[64 << 10];
        byte last = '\n';
        try (InputStream bytes = job.streams().open(result)) {
            for (int count = bytes.read(part); count > 0; count = bytes.read(part)) {
                session.env().out().write(part, 0, count);
                last = part[count - 1];
            }
        }
        if (terminal && last != '\n') {
            session.output().line("");
        }
    }

    private JobStatus printTasks(Session session, Job job) throws InterruptedException {
        Output output = session.output();
        try (JobWait progress = new JobWait(session, !session.env().terminals().out());
                RowPrinter<Shown> rows = output.printer(shown -> line(job, shown))) {
            return job.followTasks(
                    ordered,
                    progress::goOn,
                    task ->
                            rows.write(
                                    new Shown(
                                            ResultJson.ofTask(job.streams(), task),
                                            task.result())));
        }
    }

    private static String line(Job job, Shown task) {
        return task.row().input()
                + "  "
                + task.row().worker()
                + "  "
                + beginning(job, task.stored());
    }

    private static String beginning(Job job, StoredResult result) {
        String size = "(" + Figures.size(result.size()) + ")";
        if (result.form() == StoredResult.Form.BINARY) {
            return size;
        }
        try (InputStream bytes = job.streams().open(result)) {
            return new String(bytes.readNBytes(SHOWN_BYTES), UTF_8).stripTrailing()
                    + (result.size() > SHOWN_BYTES ? "... " + size : "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
