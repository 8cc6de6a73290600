package io.hadron.operations.schema;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectDescription;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.Kind;
import io.hadron.operations.Call;
import io.hadron.operations.Json;
import io.hadron.operations.Suggestions;
import io.hadron.operations.connector.AccountStatus;
import io.hadron.operations.connector.ConnectorOperations;
import io.hadron.operations.group.GroupDetails;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.pipeline.PipelineStatus;
import io.hadron.operations.work.Documents;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;

/** Finds objects. They have two forms: that of {@link ObjectJson}, and {@link #documents}. */
public final class ObjectOperations {

    private ObjectOperations() {}

    /** Lists objects; an empty kind or namespace = all. */
    public static List<ObjectInfo> list(Call call, String kind, String namespace) {
        return call.admin().get(kind, namespace, "");
    }

    /** Returns the named objects, and fails if one is missing. */
    public static List<ObjectInfo> get(Call call, List<ObjectRef> refs) {
        List<ObjectInfo> found = new ArrayList<>();
        for (ObjectRef ref : refs) {
            List<ObjectInfo> one = call.admin().get(ref.kind(), ref.namespace(), ref.name());
            if (one.isEmpty()) {
                throw Suggestions.missing(call, ref);
            }
            found.addAll(one);
        }
        return found;
    }

    /** Returns the objects as YAML that can be applied. */
    public static String documents(List<ObjectInfo> objects) {
        StringJoiner text = new StringJoiner("---\n");
        for (ObjectInfo object : objects) {
            text.add(object.yaml().stripTrailing() + "\n");
        }
        return text.toString();
    }

    /** Returns an object with its state. */
    public static ObjectNode describe(Call call, ObjectRef ref) {
        return describe(call, ref, _ -> {});
    }

    /** Also passes on the record of a status that has one. */
    public static ObjectNode describe(Call call, ObjectRef ref, Consumer<Object> typed) {
        try {
            return described(call, ref, typed);
        } catch (HadronException.NotFound e) {
            throw Suggestions.missing(call, ref);
        }
    }

    private static ObjectNode described(Call call, ObjectRef ref, Consumer<Object> typed) {
        ObjectDescription description = call.admin().describe(ref);
        ObjectNode node = ObjectJson.of(description.object());
        if (ref.kind().equals("Group")) {
            var status = GroupDetails.of(call.admin().group(ref.namespace() + "/" + ref.name()));
            typed.accept(status);
            node.set("status", Json.tree(status));
        } else if (ref.kind().equals("Pipeline")) {
            var status =
                    PipelineStatus.of(
                            call.admin().pipelines().describe(ref.namespace() + "/" + ref.name()));
            typed.accept(status);
            node.set("status", Json.tree(status));
        } else if (ref.kind().equals("Schedule")) {
            node.set(
                    "status",
                    ScheduleJson.status(description.object(), node.at("/spec/zone").asText()));
        } else if (Kind.of(ref.kind()).filter(Kind::isWork).isPresent()) {
            Object work =
                    switch (ref.kind()) {
                        case "Connector" -> ConnectorOperations.describe(call, ref);
                        case "Job" -> JobOperations.describe(call, ref);
                        case "Account" ->
                                AccountStatus.of(call, Documents.of(description.object()));
                        default -> Json.object();
                    };
            typed.accept(work);
            ObjectNode status = (ObjectNode) Json.tree(work);
            node.set("status", status);
            ArrayNode owned = status.putArray("owned");
            Documents.of(description.object())
                    .ownedObjects()
                    .forEach(part -> owned.add(part.toString()));
        } else if (!node.has("status")) {
            Set<Integer> dormant =
                    description.partitions().isEmpty()
                            ? Set.of()
                            : Set.copyOf(call.admin().dormantPartitions(ref));
            node.set("status", ObjectJson.status(description, dormant));
        }
        return node;
    }
}
