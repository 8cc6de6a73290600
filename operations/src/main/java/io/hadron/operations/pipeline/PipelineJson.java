package io.hadron.operations.pipeline;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.operations.Json;

/** Converts the figures of pipelines to JSON. */
public final class PipelineJson {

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
                        .put("unplaced", info.unplaced())
                        .put("waiting", instances.waiting())
                        .put("compensated", instances.compensated())
                        .put("duplicates", instances.duplicates())
                        .put("unclaimed", instances.unclaimed());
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
                            .put("oldestMs", stage.oldest().toMillis())
                            .put("wait", stage.isWait())
                            .put("awaiting", stage.awaiting())
                            .put("skipped", stage.skipped());
            stage.workers().forEach(row.putArray("workers")::add);
        }
        info.problems().forEach(node.putArray("problems")::add);
        ArrayNode unanswered = node.putArray("unanswered");
        info.unanswered()
                .forEach((partition, reason) ->
                        unanswered.addObject().put("partition", partition).put("reason", reason));
        return node;
    }
}
