package io.hadron.cli.connector;

import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.Figures;
import io.hadron.operations.connector.AccountStatus;
import io.hadron.operations.connector.ConnectorRow;
import io.hadron.operations.connector.ConnectorTask;
import io.hadron.operations.connector.ParkedTask;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connectors for people. */
public final class ConnectorText {
    static final Table<ConnectorRow> TABLE =
            new Table<>(
                    Column.text("NAMESPACE", ConnectorRow::namespace),
                    Column.text("NAME", ConnectorRow::name),
                    Column.text("STATE", ConnectorRow::state),
                    new Column<>("WORKERS", ConnectorText::workers, false),
                    Column.number("RECORDS", ConnectorRow::records),
                    new Column<>("LAG", ConnectorText::lag, true),
                    Column.number("PARKED", ConnectorRow::parked),
                    Column.text("CAUSE", ConnectorRow::waitsFor),
                    Column.text("ERROR", ConnectorRow::error));
    static final Table<ParkedTask> PARKED =
            new Table<>(
                    Column.text("ID", row -> row.task().id()),
                    Column.text("SINCE", ParkedTask::parkedAt),
                    Column.text("ERROR", row -> row.task().error()));
    private static final Table<ConnectorTask> TASKS =
            new Table<>(
                    Column.text("TASK", ConnectorTask::id),
                    Column.text("STATE", ConnectorTask::state),
                    Column.text("WORKER", ConnectorTask::worker),
                    Column.text("CHECKPOINT", ConnectorTask::checkpoint),
                    Column.text("ERROR", ConnectorTask::error));

    private static final Table<AccountStatus.User> USERS =
            new Table<>(
                    Column.text("KIND", AccountStatus.User::kind),
                    Column.text("NAME", AccountStatus.User::name),
                    Column.number("CALLS", AccountStatus.User::calls),
                    Column.text("CALLS/S", AccountStatus.User::callsPerSecond),
                    Column.text("ERROR", AccountStatus.User::error));

    private ConnectorText() {}

    /** Returns the status of an Account. */
    public static String account(AccountStatus status) {
        String share =
                status.rateUsedPercent() != null
                        ? " (" + status.rateUsedPercent() + " % of its rate)"
                        : "";
        return "Connection: "
                + status.connection()
                + ", "
                + status.callsPerSecond()
                + " calls a second"
                + share
                + "\n"
                + (status.users().isEmpty() ? "Nothing uses it.\n" : USERS.render(status.users()));
    }

    private static String workers(ConnectorRow status) {
        return status.workers().isEmpty() ? "-" : String.join(", ", status.workers());
    }

    private static String lag(ConnectorRow status) {
        Long ms = status.lagMs();
        return status.lagError() != null
                ? "?"
                : Figures.count(status.lag())
                        + (ms == null || ms < 1_000 ? "" : " (" + Figures.age(ms) + ")");
    }

    public static String of(ConnectorRow status) {
        StringBuilder out =
                new StringBuilder(
                        "Connector "
                                + status.namespace()
                                + "/"
                                + status.name()
                                + ": "
                                + status.state()
                                + "\n");
        line(out, "source", status.source());
        line(out, "sink", status.sink());
        line(out, "stage", status.stage());
        line(out, "input", status.input());
        line(out, "output", status.output());
        line(out, "account", status.account());
        line(out, "workers", workers(status));
        line(out, "records", Figures.count(status.records()));
        line(out, "lag", status.lagError() != null ? "unknown. " + status.lagError() : lag(status));
        line(out, "parked", Figures.count(status.parked()));
        ifAny(out, "skipped", status.skipped());
        if (status.unparked() != null) {
            ifAny(out, "retried", status.unparked().retried());
            ifAny(out, "discarded", status.unparked().discarded());
        }
        status.counters().forEach((name, count) -> line(out, name, Figures.count(count)));
        long throttledMs = status.throttledMs();
        line(out, "throttled", throttledMs == 0 ? null : Figures.age(throttledMs));
        line(out, "progress", Objects.toString(status.lastProgress(), null));
        line(out, "note", status.note());
        line(out, "error", status.error());
        line(out, "waiting", status.waitsFor());
        List<ConnectorTask> tasks = status.tasks();
        return tasks.isEmpty() ? out.toString() : out + "\n" + TASKS.render(tasks);
    }

    private static void ifAny(StringBuilder out, String label, long count) {
        line(out, label, count == 0 ? null : Figures.count(count));
    }

    private static void line(StringBuilder out, String label, @Nullable String text) {
        if (text != null) {
            out.append("  %-10s %s".formatted(Table.oneLine(label) + ":", Table.oneLine(text)))
                    .append('\n');
        }
    }
}
