package io.hadron.cli.backup;

import io.hadron.cli.output.RowPrinter;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.FailureReport;
import io.hadron.cli.session.RetentionTime;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.StopSignal;
import io.hadron.core.text.Plural;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.BackupPoint;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.run.BackupPlan;
import io.hadron.operations.backup.run.BackupRun;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hadron backup run}. */
@Command(
        name = "run",
        description =
                "Save a point of the running cluster: records, documents, progress and instances. Later points add only the new records.")
final class BackupRunCommand extends CliCommand {
    @Mixin private Destination destination = new Destination();

    @Option(
            names = "--stream",
            paramLabel = "STREAM",
            description = "Save only this stream's records and progress. May be repeated.")
    private List<String> streams = new ArrayList<>();

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            description = "Keep running, and make a point at this interval, such as 1m.")
    private @Nullable Duration every;

    @Option(
            names = "--full-every",
            paramLabel = "DURATION",
            description =
                    "Begin a new chain with a full point when the last full point is this old. Default: 7d.")
    private Duration fullEvery = BackupPlan.FULL_EVERY;

    @Option(
            names = "--keep",
            converter = RetentionTime.class,
            paramLabel = "DURATION",
            description =
                    "Delete the chains whose last point is older, such as 30d. The newest chain stays. Default: keep all.")
    private @Nullable Duration keep;

    @Option(
            names = "--metrics-file",
            paramLabel = "FILE",
            description =
                    "Write the time of each new point to this file, for the text file collector of Prometheus.")
    private @Nullable String metricsFile;

    @Option(
            names = "--with-access",
            description =
                    "Also save users and tokens, with the hashes of their secrets. Needs the cluster right admin.")
    private boolean withAccess;

    @Override
    protected int run(Session session) throws InterruptedException {
        requirePositive("--every", every);
        requirePositive("--full-every", fullEvery);
        requirePositive("--keep", keep);
        BackupPlan plan =
                new BackupPlan(
                        streams.stream().map(session::stream).toList(),
                        fullEvery,
                        keep,
                        withAccess);
        if (metricsFile != null && destination.contains(session, session.env().path(metricsFile))) {
            throw OperationFailure.usage(
                    "--metrics-file lies in DEST, which holds nothing but backups",
                    "name a file outside DEST");
        }
        Consumer<Manifest> metrics =
                metricsFile == null
                        ? _ -> {}
                        : new MetricsFile(session.env().path(metricsFile))::write;
        if (every != null) {
            repeat(session, plan, every, metrics);
            return ExitCode.OK;
        }
        List<String> lacked = new ArrayList<>();
        try (BackupRun run = open(session, plan)) {
            run.once(point -> {
                if (point.full()) {
                    BackupCommand.sayLocalState(session);
                }
                session.output().object(point.row(), row -> text(row) + "\n");
                session.output().flush();
                lacked.addAll(point.coverage().shortfalls());
                metrics.accept(point);
            });
        }
        if (!lacked.isEmpty()) {
            throw OperationFailure.failed(
                    "the point is saved, but without " + String.join(", and ", lacked),
                    "mend the cause that the warning names, and run the backup again");
        }
        return ExitCode.OK;
    }

    private void repeat(
            Session session, BackupPlan plan, Duration interval, Consumer<Manifest> metrics) {
        try (StopSignal _ = new StopSignal();
                RowPrinter<BackupPoint> rows = session.output().printer(BackupRunCommand::text);
                BackupRun run = open(session, plan)) {
            run.every(
                    interval,
                    point -> {
                        if (point.full()) {
                            BackupCommand.sayLocalState(session);
                        }
                        rows.write(point.row());
                        rows.flush();
                        metrics.accept(point);
                    },
                    failure -> {
                        new FailureReport(session.env()).print(failure);
                        // The cluster may return from a cold copy, with terms that an old client
                        // rejects.
                        session.disconnect();
                    });
        } catch (InterruptedException _) {
            // A signal is the ordinary end of this command.
        }
    }

    private BackupRun open(Session session, BackupPlan plan) {
        return new BackupRun(
                session, () -> destination.open(session), plan, InstantSource.system());
    }

    private static void requirePositive(String flag, @Nullable Duration value) {
        if (value != null && !value.isPositive()) {
            throw OperationFailure.usage(
                    flag + " must be above zero", "use a duration such as 1m or 7d");
        }
    }

    private static String text(BackupPoint row) {
        long streams = row.streams();
        long open = row.instances();
        List<String> missing = row.missing();
        return "Saved point "
                + row.point()
                + " of "
                + row.time()
                + (row.full() ? ": full, " : ": increment, ")
                + Figures.size(row.bytes())
                + ", "
                + Plural.of(streams, "stream")
                + (open == 0 ? "." : ", " + Plural.of(open, "open instance") + ".")
                + (missing.isEmpty() ? "" : " It lacks " + String.join("; ", missing) + ".");
    }
}
