package io.hadron.cli.schema;

import io.hadron.cli.output.Format;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.RetentionTime;
import io.hadron.cli.session.Session;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Dedupe;
import io.hadron.operations.schema.ChangeOperations;
import io.hadron.operations.schema.NewStream;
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
                description = "Default: cluster.defaultPartitions, usually 1.")
        private @Nullable Integer partitions;

        @Option(
                names = {"-r", "--replicas"},
                paramLabel = "N",
                description =
                        "Copies of each partition (default: cluster.defaultReplicas, or 3, as soon as there are enough nodes).")
        private @Nullable Integer replicas;

        @Option(
                names = "--retention",
                converter = RetentionTime.class,
                paramLabel = "DURATION",
                description = "How long to keep records, for instance 7d (default: forever).")
        private @Nullable Duration retention;

        @Option(
                names = "--local-time",
                converter = RetentionTime.class,
                paramLabel = "DURATION",
                description = "Keep records on the nodes this long, and older ones in the tier.")
        private @Nullable Duration localTime;

        @Option(
                names = "--local-size",
                paramLabel = "SIZE",
                description =
                        "Keep this much of each partition on the nodes, and the rest in the tier.")
        private @Nullable DataSize localSize;

        @Option(names = "--compact", description = "Keep only the newest record of each key.")
        private boolean compact;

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
            NewStream wanted =
                    new NewStream(
                            ref,
                            partitions,
                            replicas,
                            retention,
                            ids,
                            compact,
                            localTime,
                            localSize);
            if (dryRun && session.output().format() == Format.YAML) {
                session.output().print(wanted.document());
                return ExitCode.OK;
            }
            return ChangePrinter.print(
                    session, ChangeOperations.createStream(session, wanted, dryRun));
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
