package io.hadron.cli.pipeline;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.operations.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The figures of a pipeline as text for people. */
public final class PipelineText {

    private PipelineText() {}

    public static String of(JsonNode node) {
        String name = node.path("namespace").asText() + "/" + node.path("name").asText();
        StringBuilder out =
                new StringBuilder(
                        name
                                + (node.path("paused").asBoolean() ? "  PAUSED" : "")
                                + "  on "
                                + node.path("input").asText()
                                + "  revision "
                                + node.path("revision").asText()
                                + "\n");
        out.append(count(node, "running"))
                .append(" running")
                .append(ifAny(node, "waiting", "waiting"))
                .append(", ")
                .append(count(node, "parked"))
                .append(" parked, ")
                .append(count(node, "open"))
                .append(" open, ")
                .append(count(node, "done"))
                .append(" done")
                .append(ifAny(node, "compensated", "compensated"))
                .append(ifAny(node, "cancelled", "cancelled"))
                .append(ifAny(node, "deadLettered", "dead-lettered"))
                .append(ifAny(node, "lag", "not read yet"))
                .append(ifAny(node, "lost", "lost to retention"))
                .append(ifAny(node, "unmatched", "matched no trigger"))
                .append(ifAny(node, "duplicates", "ignored as duplicate"))
                .append(ifAny(node, "unclaimed", "unclaimed by any wait"))
                .append('\n');
        List<JsonNode> stages = new ArrayList<>();
        node.path("stages").forEach(stages::add);
        out.append(table(stages).render(stages));
        node.path("problems")
                .forEach(problem ->
                        out.append("Problem: ")
                                .append(Table.oneLine(problem.asText()))
                                .append('\n'));
        node.path("unanswered")
                .forEach(missing ->
                        out.append("Not counted: partition ")
                                .append(missing.path("partition").asText())
                                .append(": ")
                                .append(Table.oneLine(missing.path("reason").asText()))
                                .append('\n'));
        stages.stream()
                .filter(stage ->
                        stage.path("waiting").asLong() > 0 && stage.path("workers").isEmpty())
                .forEach(stage ->
                        out.append("No worker: hadron pipeline work ")
                                .append(name)
                                .append(' ')
                                .append(stage.path("name").asText())
                                .append(" --exec COMMAND\n"));
        if (node.path("paused").asBoolean()) {
            out.append("Paused: hadron pipeline resume ").append(name).append('\n');
        }
        if (node.path("parked").asLong() > 0) {
            out.append("Next: hadron pipeline instances ").append(name).append(" --parked\n");
        }
        return out.toString();
    }

    /** Columns of workflows appear only where they apply. */
    private static Table table(List<JsonNode> stages) {
        List<Column> columns = new ArrayList<>();
        columns.add(Column.text("STAGE", "name"));
        columns.add(ofTasks("WAITING", row -> count(row, "waiting")));
        columns.add(ofTasks("IN FLIGHT", row -> count(row, "inFlight")));
        if (stages.stream().anyMatch(PipelineText::waits)) {
            columns.add(
                    new Column("AWAITING", row -> waits(row) ? count(row, "awaiting") : "-", true));
        }
        columns.add(Column.number("PARKED", "parked"));
        columns.add(Column.number("DONE", "done"));
        if (stages.stream().anyMatch(row -> row.path("skipped").asLong() > 0)) {
            columns.add(Column.number("SKIPPED", "skipped"));
        }
        columns.add(Column.number("FAILED", "failed"));
        columns.add(ofTasks("WORKERS", row -> Integer.toString(row.path("workers").size())));
        columns.add(
                ofTasks(
                        "OLDEST",
                        row -> hasTasks(row) ? Figures.age(row.path("oldestMs").asLong()) : "-"));
        return new Table(columns.toArray(Column[]::new));
    }

    private static Column ofTasks(String title, Function<JsonNode, String> cell) {
        return new Column(
                title,
                row -> row.path("wait").asBoolean() && !hasTasks(row) ? "-" : cell.apply(row),
                true);
    }

    private static boolean waits(JsonNode stage) {
        return stage.path("wait").asBoolean() || stage.path("awaiting").asLong() > 0;
    }

    private static boolean hasTasks(JsonNode stage) {
        return stage.path("waiting").asLong() + stage.path("inFlight").asLong() > 0;
    }

    private static String count(JsonNode node, String field) {
        return Figures.count(node.path(field).asLong());
    }

    private static String ifAny(JsonNode node, String field, String words) {
        return node.path(field).asLong() == 0 ? "" : ", " + count(node, field) + " " + words;
    }
}
