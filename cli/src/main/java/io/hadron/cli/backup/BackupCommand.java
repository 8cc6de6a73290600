package io.hadron.cli.backup;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.core.survival.DurableState;
import io.hadron.core.survival.Fate;
import io.hadron.core.survival.Hazard;
import io.hadron.core.text.Plural;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.Figures;
import io.hadron.operations.Report;
import io.hadron.operations.backup.format.BackupPoint;
import io.hadron.operations.backup.inspect.Inspection;
import io.hadron.operations.backup.inspect.PointChoice;
import io.hadron.operations.backup.inspect.VerifyResult;
import java.time.Instant;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hadron backup}. */
@Command(
        name = "backup",
        description = "Back up a running cluster; list, verify and restore backups.",
        subcommands = {
            BackupRunCommand.class,
            BackupCommand.ListPoints.class,
            BackupCommand.Verify.class,
            RestoreCommand.class
        })
public final class BackupCommand {
    static final Table<BackupPoint> POINTS =
            new Table<>(
                    Column.text("POINT", BackupPoint::point),
                    Column.text("TIME", BackupPoint::time),
                    Column.flag("FULL", BackupPoint::full),
                    Column.bytes("SIZE", BackupPoint::bytes),
                    Column.number("STREAMS", BackupPoint::streams));

    private BackupCommand() {}

    @Command(name = "list", description = "List the points, oldest first. Needs no cluster.")
    static final class ListPoints extends CliCommand {
        @Mixin private Destination destination = new Destination();

        @Override
        protected int run(Session session) {
            try (ObjectStore store = destination.open(session)) {
                return session.print(Inspection.list(store, session::say), POINTS);
            }
        }
    }

    @Command(
            name = "verify",
            description =
                    "Check every byte, and name each bad file and its points. Needs no cluster.")
    static final class Verify extends CliCommand {
        @Mixin private Destination destination = new Destination();

        @Option(
                names = "--at",
                paramLabel = "TIME",
                description =
                        "Check only the newest point not after this time, and those that it rests on.")
        private @Nullable String at;

        @Override
        protected int run(Session session) {
            Instant time = PointChoice.time(session, at);
            try (ObjectStore store = destination.open(session)) {
                Report<VerifyResult> report = Inspection.verify(store, time, session::say);
                session.output().object(report.json(), Verify::text);
                return session.finish(report);
            }
        }

        private static String text(VerifyResult result) {
            long points = result.points();
            return "Checked "
                    + Plural.of(points, "point")
                    + ", "
                    + Figures.size(result.bytes())
                    + (result.problems().isEmpty() ? ": all files are intact." : ".")
                    + (result.incomplete() == 0
                            ? "\n"
                            : " Incomplete: " + Plural.of(result.incomplete(), "point") + ".\n");
        }
    }

    /** Names the kinds of state that belong to one cluster. */
    static void sayLocalState(Session session) {
        session.say(
                DurableState.with(Hazard.BACKUP, Fate.LOCAL).stream()
                        .map(DurableState::title)
                        .collect(Collectors.joining(", or ", "No backup holds ", ".")));
    }
}
