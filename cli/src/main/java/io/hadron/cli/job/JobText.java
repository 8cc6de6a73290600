package io.hadron.cli.job;

import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.Figures;
import io.hadron.operations.job.JobRow;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Jobs for people. */
public final class JobText {
    static final Table<JobRow> TABLE =
            new Table<>(
                    Column.text("NAMESPACE", JobRow::namespace),
                    Column.text("NAME", JobRow::name),
                    Column.text("STATE", JobRow::state),
                    Column.number("TASKS", job -> job.tasks().total()),
                    Column.number("OPEN", job -> job.tasks().open()),
                    Column.number("RUNNING", job -> job.tasks().running()),
                    Column.number("DONE", job -> job.tasks().done()),
                    Column.text(
                            "CAUSE", job -> job.waitsFor() == null ? job.error() : job.waitsFor()));

    private JobText() {}

    public static String of(JobRow job) {
        return "Job "
                + job.namespace()
                + "/"
                + job.name()
                + " (id "
                + job.id()
                + "): "
                + job.state()
                + "\n"
                + line("code", job.run() + " over " + job.source())
                + line(
                        "tasks",
                        "%s of %s done, %s running, %s open"
                                .formatted(
                                        Figures.count(job.tasks().done()),
                                        Figures.count(job.tasks().total()),
                                        Figures.count(job.tasks().running()),
                                        Figures.count(job.tasks().open())))
                + line("workers", String.join(", ", job.workers()))
                + line("lock", job.lock())
                + line("created", job.createdAt().toString())
                + line("ended", Objects.toString(job.endedAt(), null))
                + line("result", job.resultBytes() != null ? Figures.size(job.resultBytes()) : null)
                + line("note", job.note())
                + line("waiting", job.waitsFor())
                + line("error", job.error());
    }

    private static String line(String label, @Nullable String text) {
        return text == null || text.isEmpty()
                ? ""
                : "  %-9s%s".formatted(label + ":", Table.oneLine(text)) + "\n";
    }
}
