package io.hadron.server.api;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.Owned;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.wire.Start;
import io.hadron.proto.wire.TxRequest;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Target;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects and arguments of a request, in the words of the audit trail. Fields are picked one by
 * one, since a request may hold a secret.
 *
 * @param order the command behind the request; empty if the operation's name tells it
 */
public record AuditSubject(List<String> objects, String detail, String order) {
    public AuditSubject(List<String> objects, String detail) {
        this(objects, detail, "");
    }

    AuditSubject withOrder(String command) {
        return new AuditSubject(objects, detail, command);
    }

    /** Words a subject only when it is recorded: most requests leave no record. */
    @FunctionalInterface
    interface Source {
        AuditSubject in(MetadataView view);
    }

    public static AuditSubject of(String object, String detail) {
        return new AuditSubject(List.of(object), detail);
    }

    public static AuditSubject withRoles(String holder, List<String> roles) {
        return of(holder, "roles: " + String.join(", ", roles));
    }

    static Source namedBy(Needs needs) {
        return view -> new AuditSubject(objectsOf(needs, view), "");
    }

    static List<String> objectsOf(Needs needs, MetadataView view) {
        return names(needs, view).flatMap(AuditSubject::withOwner).distinct().toList();
    }

    /** Users know a connector or job, and not the streams and groups that it owns. */
    private static Stream<String> withOwner(String object) {
        String[] parts = object.split("/", -1);
        boolean owned =
                parts.length == 3
                        && Owned.part(parts[2]) != null
                        && Names.namespaceProblem(parts[1]) == null;
        return owned
                ? Stream.of(String.valueOf(Owned.owner(parts[1], parts[2])), object)
                : Stream.of(object);
    }

    public static String start(Start start) {
        return switch (start.getPosition()) {
            case FIRST, UNRECOGNIZED -> "first";
            case LATEST -> "latest";
            case OFFSET -> "offset " + start.getValue();
            case TIME -> Instant.ofEpochMilli(start.getValue()).toString();
        };
    }

    private static Stream<String> names(Needs needs, MetadataView view) {
        return switch (needs) {
            case Needs.On on -> name(on.target());
            case Needs.OnPartition on -> Stream.of(stream(on.controlGroup(), view));
            case Needs.OnGroupAt on -> Stream.of(group(on, view));
            case Needs.OnPipeline on -> Stream.of(pipeline(on.pipeline(), view));
            case Needs.OnStage on -> Stream.of(pipeline(on.pipeline(), view) + "/" + on.stage());
            case Needs.OnTopics on -> on.topics().stream().map(topic -> "Topic/" + topic);
            case Needs.OfStatements(TxRequest request) ->
                    Stream.concat(
                                    request.getBatchesList().stream()
                                            .map(batch -> batch.getGroup()),
                                    request.getAcksList().stream().map(ack -> ack.getGroup()))
                            .map(group -> stream(group, view));
            case Needs.OfDocument of -> Stream.of(of.document().ref().toString());
            case Needs.All all -> all.parts().stream().flatMap(part -> names(part, view));
            case Needs.Either either -> names(either.first(), view);
            case Needs _ -> Stream.empty();
        };
    }

    private static Stream<String> name(Target target) {
        return switch (target) {
            case Target.Named(Kind kind, String namespace, String name) ->
                    Stream.of(
                            kind
                                    + "/"
                                    + (kind == Kind.NAMESPACE || namespace.isEmpty()
                                            ? ""
                                            : namespace + "/")
                                    + name);
            case Target.Topic topic -> Stream.of("Topic/" + topic.pattern());
            case Target _ -> Stream.empty();
        };
    }

    private static String stream(long controlGroup, MetadataView view) {
        SchemaObject stream = streamOf(controlGroup, view);
        return stream == null ? "Stream/?" : stream.ref().toString();
    }

    private static String group(Needs.OnGroupAt on, MetadataView view) {
        SchemaObject stream = streamOf(on.controlGroup(), view);
        return "Group/" + (stream == null ? "?" : stream.ref().namespace()) + "/" + on.name();
    }

    private static String pipeline(long id, MetadataView view) {
        SchemaObject pipeline = id < 1 ? null : view.pipeline(new ObjectId(id));
        return pipeline == null ? "Pipeline/?" : pipeline.ref().toString();
    }

    static @Nullable SchemaObject streamOf(long controlGroup, MetadataView view) {
        ControlGroup group = find(controlGroup, view);
        return group == null ? null : view.stream(group.stream());
    }

    static @Nullable ControlGroup find(long id, MetadataView view) {
        return id < 1 ? null : view.controlGroup(new ControlGroupId(id));
    }
}
