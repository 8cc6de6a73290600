package io.hadron.cli.pipeline;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.pipeline.InstanceQuery;
import io.hadron.operations.pipeline.InstanceRow;
import io.hadron.operations.pipeline.PipelineOperations;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that list instances. */
abstract class InstancesCommand extends CliCommand {
    private static final List<Column<InstanceRow>> COLUMNS =
            List.of(
                    Column.text("INSTANCE", InstanceRow::id),
                    Column.text("STATE", InstanceRow::state),
                    Column.text("AT", row -> row.facts().at()),
                    Column.text("KEY", row -> row.facts().key()),
                    Column.text("TYPE", row -> row.facts().type()),
                    Column.millis("AGE", row -> row.facts().ageMs()),
                    Column.text("LAST FAILURE", row -> row.facts().reason()));

    @Option(names = "--parked", description = "Only those with a parked stage.")
    private boolean parked;

    @Option(names = "--open", description = "Only those that have not ended.")
    private boolean open;

    @Option(names = "--stage", paramLabel = "STAGE", description = "Only those at this stage.")
    private String stage = "";

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Only those whose last failure has exactly this text, the newest first.")
    private @Nullable String reason;

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description = "Only those in this state, such as WAITING, DONE or COMPENSATED.")
    private @Nullable String state;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Only those that ended from this time on, or began and are open. 15m is fifteen minutes ago.")
    private @Nullable String since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "As --since, but before this time.")
    private @Nullable String until;

    @Option(names = "--limit", paramLabel = "N", description = "At most this many (default: 1000).")
    private int limit = InstanceFilter.ALL.limit();

    final int list(Session session, String pipeline, @Nullable String key, boolean newest) {
        return session.print(
                PipelineOperations.instances(session, pipeline, query(session, key), newest),
                new Table<>(COLUMNS));
    }

    final int find(Session session, String key) {
        List<Column<InstanceRow>> columns = new ArrayList<>(COLUMNS);
        columns.addFirst(Column.text("PIPELINE", InstanceRow::pipeline));
        return session.print(
                PipelineOperations.find(session, session.listedNamespace(), query(session, key)),
                new Table<>(columns));
    }

    private InstanceQuery query(Session session, @Nullable String key) {
        return new InstanceQuery(
                new InstanceFilter(parked, open, stage, key, limit),
                InstanceQuery.scope(session, state, since, until),
                reason);
    }

    @Command(
            name = "instances",
            description = "List the open instances, and the ended ones that are kept.")
    static final class Instances extends InstancesCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "PIPELINE",
                description = "NAME or NAMESPACE/NAME. With --key, none means all.")
        private @Nullable String pipeline;

        @Option(names = "--key", paramLabel = "KEY", description = "Only those of this key.")
        private @Nullable String key;

        @Option(names = "--newest", description = "The newest of all partitions first.")
        private boolean newest;

        @Override
        protected int run(Session session) {
            if (pipeline != null) {
                return list(session, session.pipeline(pipeline), key, newest);
            }
            if (key == null) {
                throw OperationFailure.usage(
                        "name a PIPELINE, or search all with --key", "hadron pipeline list");
            }
            return find(session, key);
        }
    }

    @Command(name = "find", description = "Find the instances of a key in all pipelines.")
    static final class Find extends InstancesCommand {
        @Parameters(arity = "0..1", paramLabel = "KEY", description = "The key of their events.")
        private @Nullable String argument;

        @Option(names = "--key", paramLabel = "KEY", description = "The same, as an option.")
        private @Nullable String option;

        @Override
        protected int run(Session session) {
            String key = argument == null ? option : argument;
            if (key == null || (argument != null && option != null)) {
                throw OperationFailure.usage(
                        "name one key",
                        "hadron pipeline find KEY, or hadron pipeline instances PIPELINE --key KEY");
            }
            return find(session, key);
        }
    }
}
