package io.hadron.operations.series;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.schema.ObjectOperations;
import io.hadron.operations.series.Measure.Form;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cluster, a node or an object, with its place in a sample. */
public final class Subject {
    /** A list of a sample ends after this number of rows. */
    private static final int FULL_LIST = 100;

    private static final String TOTALS = "totals";
    private static final String STREAMS = "streams";
    private static final Measure IN = new Measure("recordsIn", Form.RATE);
    private static final Measure OUT = new Measure("recordsOut", Form.RATE);
    private static final Measure LAG = new Measure("lag", Form.LEVEL);

    private final String name;
    private final @Nullable ObjectRef ref;
    private final String part;
    private final List<Measure> measures;

    private Subject(String name, @Nullable ObjectRef ref, String part, Measure... measures) {
        this.name = name;
        this.ref = ref;
        this.part = part;
        this.measures = List.of(measures);
    }

    /**
     * Parses {@code Node/ID}, or the name of a stream, a group or a pipeline; empty = the cluster.
     */
    public static Subject parse(ObjectNames names, String text) {
        if (text.isEmpty() || text.matches("Node/[0-9]{1,9}")) {
            return new Subject(
                    text,
                    null,
                    TOTALS,
                    IN,
                    OUT,
                    new Measure("p99Ms", "produceP99Micros", Form.LATENCY),
                    LAG,
                    new Measure("diskBytes", "diskUsedBytes", Form.LEVEL),
                    new Measure("diskFreeBytes", Form.LEVEL));
        }
        KafkaGroupName kafka =
                text.startsWith("Group/")
                        ? names.kafkaGroup(text.substring("Group/".length()))
                        : null;
        ObjectRef ref =
                kafka == null
                        ? names.parse(text)
                        : new ObjectRef("Group", kafka.namespace(), kafka.toString());
        String name = ref.toString();
        return switch (ref.kind()) {
            case "Stream" ->
                    new Subject(
                            name,
                            ref,
                            STREAMS,
                            IN,
                            OUT,
                            LAG,
                            new Measure("diskBytes", "sizeBytes", Form.LEVEL));
            case "Group" ->
                    new Subject(name, ref, "groups", OUT, LAG, new Measure("lagMs", Form.PEAK));
            case "Pipeline" ->
                    new Subject(
                            name,
                            ref,
                            "pipelines",
                            new Measure("recordsIn", "started", Form.RATE),
                            new Measure("recordsOut", "done", Form.RATE),
                            LAG,
                            new Measure("open", Form.LEVEL),
                            new Measure("parked", Form.LEVEL));
            default ->
                    throw OperationFailure.usage(
                            name + " has no series",
                            "name a Stream, a Group, a Pipeline or Node/ID, or nothing for the cluster");
        };
    }

    List<Measure> measures() {
        return measures;
    }

    /** A misspelt name must not look like an idle object. */
    void requireExists(Call call) {
        KafkaGroupName kafka = ref == null ? null : KafkaGroupName.parse(ref.name());
        if (kafka != null) {
            var _ = call.admin().kafkaGroups().describe(kafka.id());
        } else if (ref != null) {
            var _ = ObjectOperations.get(call, List.of(ref));
        } else if (!name.isEmpty()
                && call.admin().status().nodes().stream().noneMatch(node -> concerns(node.id()))) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND, "there is no " + name, "hadron node list");
        }
    }

    boolean concerns(String node) {
        return ref != null || name.isEmpty() || name.equals("Node/" + node);
    }

    /** Returns the subject's row of a sample; null = the node has listed none. */
    @Nullable JsonNode rowIn(JsonNode sample) {
        return ref == null
                ? sample.get(part)
                : sample.path(part)
                        .valueStream()
                        .filter(row -> row.path("object").asText().equals(name))
                        .findFirst()
                        .orElse(null);
    }

    /**
     * Returns the figures that follow from the lack of a row. Streams are listed by traffic, and
     * empty ones not at all.
     */
    JsonNode withoutRowIn(JsonNode sample) {
        ObjectNode known = Json.object();
        JsonNode rows = sample.path(part);
        if (part.equals(STREAMS) && !name.startsWith("Stream/_")) {
            JsonNode last = rows.path(FULL_LIST - 1);
            if (last.isMissingNode()) {
                measures.forEach(measure -> known.put(measure.field(), 0));
            } else if (last.path(IN.field()).asLong() + last.path(OUT.field()).asLong() == 0) {
                known.put(IN.field(), 0).put(OUT.field(), 0);
            }
        }
        return known;
    }
}
