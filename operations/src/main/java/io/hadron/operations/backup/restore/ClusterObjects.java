package io.hadron.operations.backup.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.RenderedYaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The objects that the cluster has, read once for each kind and namespace. Thread-safe. */
final class ClusterObjects {
    private static final int MAX_NAMED = 10;

    private final Admin admin;
    private final String tag;
    private final Map<List<String>, Map<String, ObjectInfo>> lists = new HashMap<>();
    private final Map<ObjectRef, ObjectNode> documents = new HashMap<>();

    ClusterObjects(Admin admin, String tag) {
        this.admin = admin;
        this.tag = tag;
    }

    synchronized @Nullable ObjectInfo find(ObjectRef ref) {
        // Lists leave out the streams of connectors, jobs and plugins.
        String name = Owned.isOwned(ref.name()) ? ref.name() : "";
        return lists.computeIfAbsent(
                        List.of(ref.kind(), ref.namespace(), name),
                        _ ->
                                admin.get(ref.kind(), ref.namespace(), name).stream()
                                        .collect(
                                                Collectors.toMap(
                                                        info -> info.ref().name(), info -> info)))
                .get(ref.name());
    }

    ObjectInfo get(ObjectRef ref) {
        ObjectInfo info = find(ref);
        if (info == null) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    ref + " was deleted during the restore",
                    "repeat the command");
        }
        return info;
    }

    /** Is empty if the object does not exist. */
    synchronized ObjectNode document(ObjectRef ref) {
        ObjectInfo info = find(ref);
        return info == null
                ? Json.object()
                : documents.computeIfAbsent(ref, _ -> RenderedYaml.read(info.yaml()));
    }

    /** Returns true if this restore has created the object, and has not finished it. */
    boolean isStaged(ObjectRef ref) {
        return stagedBy(ref).equals(tag);
    }

    /** Returns true if this restore has filled and promoted the stream. */
    boolean isPromoted(ObjectRef stream) {
        ObjectInfo info = find(stream);
        return info != null
                && !document(stream).path("spec").has("mirror")
                && RenderedYaml.read(info.json()).path("restoredFrom").asText().equals(tag);
    }

    /** Returns true if the object exists, and does not come from this restore. */
    boolean isForeign(ObjectRef ref) {
        return find(ref) != null && !isStaged(ref) && !isPromoted(ref);
    }

    private String stagedBy(ObjectRef ref) {
        return document(ref).path("metadata").path("labels").path(Draft.LABEL).asText();
    }

    /** Returns the objects that this restore has not finished. */
    List<ObjectRef> staged() {
        return admin.get(String.join(",", Draft.KINDS), "", "").stream()
                .map(ObjectInfo::ref)
                .filter(this::isStaged)
                .toList();
    }

    /** Explains why these objects cannot be restored. */
    OperationFailure conflict(List<ObjectRef> existing) {
        String names = names(existing) + (existing.size() == 1 ? " exists" : " exist");
        // A stream can only be deleted together with its groups.
        String delete =
                "delete the objects first"
                        + (existing.size() > MAX_NAMED
                                ? ""
                                : existing.stream()
                                        .map(String::valueOf)
                                        .collect(
                                                Collectors.joining(
                                                        " ",
                                                        " (hadron delete ",
                                                        " --allow-data-loss)")));
        String other =
                existing.stream()
                        .map(this::stagedBy)
                        .filter(label -> !label.isEmpty())
                        .findFirst()
                        .orElse("");
        if (!other.isEmpty()) {
            return new OperationFailure(
                    FailureKind.CONFLICT,
                    names + ", from an unfinished restore of another point or with other flags",
                    "repeat that restore with its flags and --at "
                            + other.replaceFirst(" .*", "")
                            + "; add --give-up to delete its objects instead");
        }
        return new OperationFailure(
                FailureKind.CONFLICT,
                names
                        + (isPromoted(existing.getFirst())
                                ? ": this restore has finished before"
                                : ", and a restore overwrites nothing"),
                "choose streams with --stream, restore one under another name with --as, or "
                        + delete);
    }

    static String names(List<?> objects) {
        return objects.stream()
                        .limit(MAX_NAMED)
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "))
                + (objects.size() > MAX_NAMED
                        ? " and " + Figures.count(objects.size() - MAX_NAMED) + " more"
                        : "");
    }
}
