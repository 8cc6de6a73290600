package io.hadron.cli.pipeline;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.output.Table;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import java.util.ArrayList;
import java.util.List;

/** Converts the figures of pipelines to JSON and to text. */
public final class PipelineJson {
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

    private PipelineJson() {}

    public static ObjectNode of(PipelineInfo info) {
        PipelineInfo.Instances instances = info.instances();
        int slash = info.name().indexOf('/');
        ObjectNode node =
                Json.object()
                        .put("namespace", info.name().substring(0, slash))
                        .put("name", info.name().substring(slash + 1))
                        .put("input", info.input())
                        .put("revision", info.revision())
                        .put("paused", info.paused())
                        .put("lag", info.lag())
                        .put("open", instances.open())
                        .put("running", instances.running())
                        .put("parked", instances.parked())
                        .put("started", instances.started())
                        .put("done", instances.done())
                        .put("cancelled", instances.cancelled())
                        .put("deadLettered", instances.deadLettered())
                        .put("lost", instances.lost())
                        .put("unmatched", instances.unmatched())
                        .put("unplaced", info.unplaced());
        ArrayNode stages = node.putArray("stages");
        for (PipelineInfo.Stage stage : info.stages()) {
            ObjectNode row =
                    stages.addObject()
                            .put("name", stage.name())
                            .put("waiting", stage.waiting())
                            .put("backingOff", stage.backingOff())
                            .put("inFlight", stage.inFlight())
                            .put("parked", stage.parked())
                            .put("done", stage.done())
                            .put("failed", stage.failed())
                            .put("oldestMs", stage.oldest().toMillis());
            stage.workers().forEach(row.putArray("workers")::add);
        }
        info.problems().forEach(node.putArray("problems")::add);
        ArrayNode unanswered = node.putArray("unanswered");
        info.unanswered()
                .forEach((partition, reason) ->
                        unanswered.addObject().put("partition", partition).put("reason", reason));
        return node;
    }

    public static String text(JsonNode node) {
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
