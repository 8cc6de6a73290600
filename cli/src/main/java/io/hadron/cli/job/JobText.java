package io.hadron.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import org.jspecify.annotations.Nullable;

/** Jobs for people. */
public final class JobText {
    static final Table TABLE =
            new Table(
                    Column.text("NAMESPACE", "namespace"),
                    Column.text("NAME", "name"),
                    Column.text("STATE", "state"),
                    count("TASKS", "total"),
                    count("OPEN", "open"),
                    count("RUNNING", "running"),
                    count("DONE", "done"),
                    new Column(
                            "CAUSE",
                            job -> job.path("waitsFor").asText(job.path("error").asText("-")),
                            false));

    private JobText() {}

    private static Column count(String title, String field) {
        return new Column(title, job -> count(job, field), true);
    }

    private static String count(JsonNode job, String field) {
        return Figures.count(job.path("tasks").path(field).asLong());
    }

    public static String of(ObjectNode job) {
        return "Job "
                + job.path("namespace").asText()
                + "/"
                + job.path("name").asText()
                + " (id "
                + job.path("id").asText()
                + "): "
                + job.path("state").asText()
                + "\n"
                + line("code", job.path("run").asText() + " over " + job.path("source").asText())
                + line(
                        "tasks",
                        "%s of %s done, %s running, %s open"
                                .formatted(
                                        count(job, "done"),
                                        count(job, "total"),
                                        count(job, "running"),
                                        count(job, "open")))
                + line("workers", String.join(", ", Json.texts(job.path("workers"))))
                + line("lock", Json.text(job, "lock"))
                + line("created", Json.text(job, "createdAt"))
                + line("ended", Json.text(job, "endedAt"))
                + line(
                        "result",
                        job.hasNonNull("resultBytes")
                                ? Figures.size(job.path("resultBytes").asLong())
                                : null)
                + line("note", Json.text(job, "note"))
                + line("waiting", Json.text(job, "waitsFor"))
                + line("error", Json.text(job, "error"));
    }

    private static String line(String label, @Nullable String text) {
        return text == null || text.isEmpty()
                ? ""
                : "  %-9s%s".formatted(label + ":", Table.oneLine(text)) + "\n";
    }
}
