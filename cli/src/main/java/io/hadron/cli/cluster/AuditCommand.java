package io.hadron.cli.cluster;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.cluster.AuditRow;
import io.hadron.operations.cluster.AuditTrail;
import io.hadron.operations.cluster.AuditedRequest;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "audit",
        description = {
            "List changes, refusals, and actions that may have lost data: forced recoveries, removed"
                    + " nodes that still held data, and power failures before all data was synced.",
            "The newest entries come last. Times are UTC. An open cluster keeps changes only after"
                    + " the first use of --from or --all."
        })
final class AuditCommand extends CliCommand {
    static final Table<AuditRow> TABLE =
            new Table<>(
                    Column.text("TIME", AuditRow::time),
                    new Column<>("BY", row -> joined(row, row.by(), AuditedRequest::person), false),
                    Column.text("ACTION", AuditRow::action),
                    new Column<>(
                            "WHAT", row -> joined(row, row.text(), AuditedRequest::order), false),
                    Column.text("REASON", AuditRow::reason));

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "50",
            description =
                    "Number of entries, the newest ones (default: ${DEFAULT-VALUE}; with --from: 10000).")
    private int limit = 50;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Only entries since then: 1h, 2026-03-01T12:00Z, or first.")
    private @Nullable String from;

    @Option(names = "--all", description = "Also list logins and readers.")
    private boolean all;

    @Spec private @Nullable CommandSpec self;

    @Override
    protected int run(Session session) {
        boolean limited =
                from == null
                        || Objects.requireNonNull(self)
                                .commandLine()
                                .getParseResult()
                                .hasMatchedOption("--limit");
        AuditTrail trail = new AuditTrail(session, limited ? limit : AuditTrail.MOST, all);
        return session.print(from == null ? trail.newest() : trail.since(from), TABLE);
    }

    private static String joined(
            AuditRow row, String text, Function<AuditedRequest, @Nullable String> field) {
        String gloss = row.request() == null ? null : field.apply(row.request());
        return gloss == null ? text : text + " (" + gloss + ")";
    }
}
