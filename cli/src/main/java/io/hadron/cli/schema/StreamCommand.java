package io.hadron.cli.schema;

import io.hadron.cli.output.Format;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.ChangeResult;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.admin.StreamOptions;
import io.hadron.core.model.Dedupe;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "stream",
        description = "Create and list streams.",
        subcommands = {StreamCommand.CreateStream.class, StreamCommand.ListStreams.class})
public final class StreamCommand {
    @Command(
            name = "create",
            aliases = "add",
            description = {
                "Create a stream.",
                "An existing stream is never changed; use apply for that."
            })
    static final class CreateStream extends CliCommand {
        @Parameters(index = "0", paramLabel = "STREAM", description = "[NAMESPACE/]NAME")
        private String stream = "";

        @Option(
                names = {"-p", "--partitions"},
                paramLabel = "N",
                description = "Default: 1.")
        private @Nullable Integer partitions;

        @Option(
                names = {"-r", "--replicas"},
                paramLabel = "N",
                description = "Copies of each partition (default: one on each node, at most 3).")
        private @Nullable Integer replicas;

        @Option(
                names = "--retention",
                paramLabel = "DURATION",
                description = "How long to keep records, for instance 7d (default: forever).")
        private @Nullable Duration retention;

        @Option(
                names = "--out-table",
                paramLabel = "integer|text",
                description = "Create an OutTable stream, which stores each id of this kind once.")
        private Dedupe.@Nullable IdKind ids;

        @Option(
                names = "--dry-run",
                description =
                        "Only show the change. With -o yaml, print the document for apply; that needs no node.")
        private boolean dryRun;

        @Override
        protected int run(Session session) {
            ObjectRef ref = session.names().ref("Stream", stream);
            String document =
                    new StreamOptions(
                                    positive("--partitions", partitions),
                                    positive("--replicas", replicas),
                                    retention,
                                    0,
                                    0)
                            .document(ref.namespace(), ref.name());
            if (ids != null) {
                document +=
                        (document.contains("\nspec:\n") ? "" : "spec:\n")
                                + "  type: OutTable\n  dedupe:\n    ids: "
                                + ids.text()
                                + "\n";
            }
            if (dryRun && session.output().format() == Format.YAML) {
                session.output().print(document);
                return ExitCode.OK;
            }
            ChangeSet changes = ChangeSet.of("stream create", document);
            ChangeResult plan = session.admin().plan(changes);
            boolean same =
                    plan.problems().isEmpty()
                            && plan.changes().stream()
                                    .allMatch(change -> change.action().equals("none"));
            if (!same && !session.admin().get("Stream", ref.namespace(), ref.name()).isEmpty()) {
                throw new OperationFailure(
                        FailureKind.CONFLICT,
                        ref + " exists with other settings",
                        "hadron get "
                                + ref
                                + " -o yaml > FILE, edit the file, then hadron apply FILE");
            }
            if (dryRun) {
                return Planned.show(session, plan);
            }
            new ChangePrinter(session.output()).print(session.admin().apply(changes));
            return ExitCode.OK;
        }

        private static int positive(String option, @Nullable Integer given) {
            if (given != null && given < 1) {
                throw OperationFailure.usage(
                        option + " must be at least 1", "leave it out for the default");
            }
            return given == null ? 0 : given;
        }
    }

    @Command(name = "list", aliases = "ls", description = "List streams.")
    static final class ListStreams extends CliCommand {
        @Override
        protected int run(Session session) {
            return GetCommand.ofKind("Stream").run(session);
        }
    }
}
