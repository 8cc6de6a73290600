package io.hadron.cli.backup;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.inspect.PointChoice;
import io.hadron.operations.backup.restore.GivingUp;
import io.hadron.operations.backup.restore.Restore;
import io.hadron.operations.backup.restore.RestoreOptions;
import io.hadron.operations.backup.restore.RestoreResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hadron backup restore}. */
@Command(
        name = "restore",
        description = {
            "Restore a point into a running cluster, with its offsets and progress.",
            "Existing objects are never overwritten. Repeating the command resumes it."
        })
final class RestoreCommand extends CliCommand {
    @Mixin private Destination destination = new Destination();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Take the newest point not after this time. Default: the newest.")
    private @Nullable String at;

    @Option(
            names = "--stream",
            paramLabel = "STREAM",
            description =
                    "Restore only this stream, with its groups, pipelines, schedules and connectors. May be repeated.")
    private List<String> streams = new ArrayList<>();

    @Option(
            names = "--as",
            paramLabel = "STREAM",
            description = "Restore only the records of --stream, under this name.")
    private @Nullable String as;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Copies of each partition. Default: as saved.")
    private @Nullable Integer replicas;

    @Option(
            names = "--keep-all",
            description = "Drop retention.time and retention.size, so that old records stay.")
    private boolean keepAll;

    @Option(
            names = "--no-tier",
            description = "Drop retention.local, so that all records stay on the disks.")
    private boolean noTier;

    @Option(
            names = "--accept-loss",
            description =
                    "Restore the intact records of a damaged backup, and name the lost offsets.")
    private boolean acceptLoss;

    @Option(
            names = "--ignore-space",
            description = "Begin although the disks or heaps seem too small.")
    private boolean ignoreSpace;

    @Option(
            names = "--with-access",
            description =
                    "Revive the point's users, tokens and issuers, even those withdrawn since.")
    private boolean withAccess;

    @Option(names = "--without-access", description = "Revive no users, tokens and issuers.")
    private boolean withoutAccess;

    @Option(
            names = "--give-up",
            description = "Delete the objects of the unfinished restore with these flags.")
    private boolean giveUp;

    @Override
    protected int run(Session session) {
        if (withAccess && withoutAccess) {
            throw OperationFailure.usage(
                    "--with-access and --without-access exclude each other", "use one of them");
        }
        RestoreOptions options =
                new RestoreOptions(
                        PointChoice.time(session, at),
                        streams.stream().map(session::stream).toList(),
                        as == null ? null : session.stream(as),
                        replicas,
                        keepAll,
                        ignoreSpace,
                        (withAccess || withoutAccess) ? withAccess : null,
                        noTier,
                        acceptLoss);
        try (ObjectStore store = destination.open(session)) {
            if (giveUp) {
                session.output()
                        .object(
                                GivingUp.run(session, store, options),
                                result -> lines(result.deleted(), " deleted"));
            } else {
                RestoreResult report = Restore.run(session, store, options);
                if (streams.isEmpty()) {
                    BackupCommand.sayLocalState(session);
                }
                session.output().object(report, RestoreCommand::text);
                if (!report.lacked().isEmpty() && !acceptLoss) {
                    throw OperationFailure.failed(
                            "the point is restored, but without "
                                    + String.join(", and ", report.lacked()),
                            "before you start consumers, look for an earlier point that has it: hadron backup list");
                }
            }
        }
        return ExitCode.OK;
    }

    private static String text(RestoreResult result) {
        return lines(result.objects(), " restored")
                + lines(result.revived(), " revived")
                + "Restored point "
                + result.restored().point()
                + " of "
                + result.restored().time()
                + ".\n";
    }

    private static String lines(List<String> objects, String outcome) {
        return objects.stream()
                .map(object -> object + outcome + "\n")
                .collect(Collectors.joining());
    }
}
