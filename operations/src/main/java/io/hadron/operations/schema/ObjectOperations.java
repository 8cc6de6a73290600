package io.hadron.operations.schema;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectDescription;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.ddl.SpecView;
import io.hadron.operations.Call;
import io.hadron.operations.Suggestions;
import io.hadron.operations.connector.AccountStatus;
import io.hadron.operations.connector.ConnectorOperations;
import io.hadron.operations.group.GroupDetails;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.pipeline.PipelineStatus;
import io.hadron.operations.work.Documents;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;

/** Finds objects. They have two forms: that of {@link ObjectRow}, and {@link #documents}. */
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
    public static ObjectDetails describe(Call call, ObjectRef ref) {
        try {
            ObjectDescription description = call.admin().describe(ref);
            StoredObject object = StoredObject.of(description.object());
            return new ObjectDetails(object, status(call, description, object.specView()));
        } catch (HadronException.NotFound e) {
            throw Suggestions.missing(call, ref);
        }
    }

    private static ObjectStatus status(Call call, ObjectDescription description, SpecView spec) {
        ObjectInfo info = description.object();
        ObjectRef ref = info.ref();
        String name = ref.namespace() + "/" + ref.name();
        return switch (ref.kind()) {
            case "Namespace" ->
                    Objects.requireNonNullElse(
                            ObjectFacts.of(info).diskUse(), new ObjectStatus.Empty());
            case "Group" -> new ObjectStatus.OfGroup(GroupDetails.of(call.admin().group(name)));
            case "Pipeline" ->
                    new ObjectStatus.OfPipeline(
                            PipelineStatus.of(call.admin().pipelines().overview(name)));
            case "Schedule" -> ZonedScheduleStatus.of(info, spec);
            case "Connector" ->
                    new ObjectStatus.OfConnector(
                            ConnectorOperations.describe(call, ref), owned(info));
            case "Job" -> new ObjectStatus.OfJob(JobOperations.describe(call, ref), owned(info));
            case "Account" ->
                    new ObjectStatus.OfAccount(
                            AccountStatus.of(call, Documents.of(info)), owned(info));
            case "Plugin" -> new ObjectStatus.OfPlugin(owned(info));
            default ->
                    description.partitions().isEmpty()
                            ? new ObjectStatus.Empty()
                            : StreamStatus.of(
                                    description, Set.copyOf(call.admin().dormantPartitions(ref)));
        };
    }

    private static List<String> owned(ObjectInfo owner) {
        return Documents.of(owner).ownedObjects().stream().map(ObjectRef::toString).toList();
    }
}
