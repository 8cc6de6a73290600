package io.hadron.cli.pipeline;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.operations.Figures;
import java.util.ArrayList;
import java.util.List;

/** The figures of a pipeline as text for people. */
public final class PipelineText {
    private static final Table STAGES =
            new Table(
                    Column.text("STAGE", "name"),
                    Column.number("WAITING", "waiting"),
                    Column.number("IN FLIGHT", "inFlight"),
                    Column.number("PARKED", "parked"),
                    Column.number("DONE", "done"),
                    Column.number("FAILED", "failed"),
                    new Column(
                            "WORKERS", row -> Integer.toString(row.path("workers").size()), true),
                    new Column(
                            "OLDEST",
                            row ->
                                    row.path("waiting").asLong() + row.path("inFlight").asLong()
                                                    == 0
                                            ? "-"
                                            : Figures.age(row.path("oldestMs").asLong()),
                            true));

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
                .append(" running, ")
                .append(count(node, "parked"))
                .append(" parked, ")
                .append(count(node, "open"))
                .append(" open, ")
                .append(count(node, "done"))
                .append(" done")
                .append(ifAny(node, "cancelled", "cancelled"))
                .append(ifAny(node, "deadLettered", "dead-lettered"))
                .append(ifAny(node, "lag", "not read yet"))
                .append(ifAny(node, "lost", "lost to retention"))
                .append(ifAny(node, "unmatched", "matched no trigger"))
                .append('\n');
        List<JsonNode> stages = new ArrayList<>();
        node.path("stages").forEach(stages::add);
        out.append(STAGES.render(stages));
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

    private static String count(JsonNode node, String field) {
        return Figures.count(node.path(field).asLong());
    }

    private static String ifAny(JsonNode node, String field, String words) {
        return node.path(field).asLong() == 0 ? "" : ", " + count(node, field) + " " + words;
    }
}
