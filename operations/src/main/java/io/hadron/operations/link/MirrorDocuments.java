package io.hadron.operations.link;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.core.fields.GroupFields;
import io.hadron.core.fields.PipelineFields;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RedriveMarks;
import io.hadron.ddl.DocumentView;
import io.hadron.ddl.SpecView;
import io.hadron.ddl.WorkFields;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the documents of mirrors from the source's documents. A stream or group that exists here
 * keeps its own settings. A pipeline, schedule or connector always gets those of the source.
 */
final class MirrorDocuments {
    private final Mirroring.Order order;
    private final boolean hasTier;
    private final int featureLevel;
    private final List<String> roles;
    private final LinkReach reach;
    private final Map<ObjectRef, String> source = new LinkedHashMap<>();
    private final Map<ObjectRef, String> local = new HashMap<>();
    private final Map<ObjectRef, List<ObjectRef>> groupsOf = new HashMap<>();
    private final Map<ObjectRef, List<ObjectRef>> workflowsOf = new HashMap<>();

    /** The callees and the callers of each pipeline. */
    private final Map<ObjectRef, List<ObjectRef>> partnersOf = new HashMap<>();

    private final Map<ObjectRef, List<Document>> connectorsOf = new HashMap<>();
    private final Set<ObjectRef> visited = new HashSet<>();
    private final Deque<ObjectRef> waiting = new ArrayDeque<>();
    private final Map<ObjectRef, DocumentView> documents = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    /** The reasons why objects of the source get no follower. */
    private final Map<ObjectRef, String> obstacles = new LinkedHashMap<>();

    /** True if the link is the caller. It must neither replace a local object nor undo a choice. */
    private boolean onlyAdds;

    MirrorDocuments(
            Mirroring.Order order,
            LinkCalls.Survey atSource,
            List<ObjectInfo> here,
            int featureLevel,
            boolean hasTier) {
        this.featureLevel = featureLevel;
        this.roles = atSource.roles();
        this.hasTier = hasTier;
        this.order = order;
        here.forEach(object -> local.put(object.ref(), object.yaml()));
        this.reach = new LinkReach(order.link(), local);
        for (ObjectInfo exported : atSource.objects()) {
            ObjectInfo object = ComparedObject.withoutExportedDefaults(exported);
            ObjectRef ref = object.ref();
            source.put(ref, object.yaml());
            if (ref.kind().equals("Group") && !Owned.isOwned(ref.name())) {
                groupsOf.computeIfAbsent(
                                stream(ref, read(source, ref).input()), _ -> new ArrayList<>())
                        .add(ref);
            } else if (ref.kind().equals("Connector")) {
                Document connector = Documents.of(object);
                used(connector)
                        .forEach(used ->
                                connectorsOf
                                        .computeIfAbsent(used, _ -> new ArrayList<>())
                                        .add(connector));
            } else if (isWorkflow(ref)) {
                DocumentView document = read(source, ref);
                workflowsOf
                        .computeIfAbsent(stream(ref, document.input()), _ -> new ArrayList<>())
                        .add(ref);
                for (String name : document.callees()) {
                    ObjectRef callee = new ObjectRef("Pipeline", ref.namespace(), name);
                    partnersOf.computeIfAbsent(ref, _ -> new ArrayList<>()).add(callee);
                    partnersOf.computeIfAbsent(callee, _ -> new ArrayList<>()).add(ref);
                }
            }
        }
    }

    void add(StreamPattern pattern) {
        if (!waiting.addAll(source.keySet().stream().filter(pattern::matches).toList())) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "no stream of " + order.link() + " matches " + pattern,
                    "correct the pattern, or let the link's token consume the streams");
        }
        addWaiting();
    }

    /**
     * Returns the documents of the objects that these mirrors lack, and of their outdated pipelines
     * and schedules. A mirror must have the name of its source.
     */
    Map<ObjectRef, String> missing(List<ObjectRef> mirrors) {
        onlyAdds = true;
        mirrors.stream().filter(source::containsKey).forEach(waiting::add);
        addWaiting();
        Map<ObjectRef, String> missing = new LinkedHashMap<>();
        documents.forEach((ref, document) -> {
            if (!local.containsKey(ref) || (isWorkflow(ref) && isOutdated(ref))) {
                missing.put(ref, document.yaml());
            }
        });
        return missing;
    }

    private boolean isOutdated(ObjectRef ref) {
        return !SourceDifferences.changedFields(read(source, ref).spec(), read(local, ref).spec())
                .isEmpty();
    }

    private void addWaiting() {
        while (!waiting.isEmpty()) {
            ObjectRef stream = waiting.remove();
            if (!visited.add(stream) || !mayMirror(stream)) {
                continue;
            }
            addMirror(stream);
            if (!order.recordsOnly()) {
                groupsOf.getOrDefault(stream, List.of()).forEach(this::addGroup);
                workflowsOf.getOrDefault(stream, List.of()).forEach(this::addWorkflow);
                connectorsOf.getOrDefault(stream, List.of()).forEach(this::addConnector);
                SourceDifferences.hiddenNamespaces(roles, List.of(stream.namespace())).stream()
                        .filter(text -> !notes.contains(text))
                        .forEach(notes::add);
            }
        }
    }

    void leaveBehind(ObjectRef ref, String obstacle) {
        if (obstacles.putIfAbsent(ref, obstacle) == null) {
            notes.add(ref + " stays behind: " + obstacle + ".");
        }
    }

    /** Returns the groups, pipelines, schedules and connectors of a source's stream. */
    List<ObjectRef> users(ObjectRef stream) {
        List<ObjectRef> users = new ArrayList<>(workflowsOf.getOrDefault(stream, List.of()));
        Stream.concat(Stream.of(stream), List.copyOf(users).stream())
                .flatMap(used -> connectorsOf.getOrDefault(used, List.of()).stream())
                .forEach(connector -> users.add(connector.ref()));
        users.addAll(groupsOf.getOrDefault(stream, List.of()));
        return users;
    }

    /** Names the users of a source's stream that lack a true follower in the mirror's namespace. */
    List<String> leftBehind(ObjectRef stream, String namespace) {
        return users(stream).stream()
                .filter(ref ->
                        obstacles.containsKey(ref)
                                || !follows(new ObjectRef(ref.kind(), namespace, ref.name())))
                .map(ref ->
                        ref + (obstacles.containsKey(ref) ? " (" + obstacles.get(ref) + ")" : ""))
                .toList();
    }

    /** Returns true unless something keeps an object from following, and notes the reason. */
    private boolean mayFollow(ObjectRef ref, List<ObjectRef> needed) {
        needed.stream()
                .filter(each -> !source.containsKey(each))
                .forEach(each ->
                        leaveBehind(
                                ref, "it needs " + each + ", which the link's token does not see"));
        if (onlyAdds
                && local.containsKey(ref)
                && !(follows(ref) && read(local, ref).input().equals(read(source, ref).input()))) {
            leaveBehind(ref, "a local object has its name");
        } else if (featureLevel < FeatureLevel.SURVIVAL && !ref.kind().equals("Group")) {
            leaveBehind(ref, "this cluster needs hadron cluster upgrade");
        } else if (onlyAdds && (isWorkflow(ref) || !local.containsKey(ref))) {
            for (ObjectRef target : reach.exceeded(ref, read(source, ref))) {
                leaveBehind(ref, "it writes to " + target + ", which is outside the link");
            }
        }
        return !obstacles.containsKey(ref);
    }

    /**
     * The source creates the groups of a redrive and of a purge at their first use, which may come
     * after this command. A purge needs its group only on a shared stream.
     */
    void addRedriveMarks() {
        Map<ObjectRef, Integer> owners = new HashMap<>();
        for (ObjectRef ref : source.keySet()) {
            if (ref.kind().equals("Group") || ref.kind().equals("Pipeline")) {
                owners.merge(stream(ref, read(source, ref).deadLetter()), 1, Integer::sum);
            }
        }
        for (var owner : List.copyOf(documents.entrySet())) {
            ObjectRef ref = owner.getKey();
            ObjectRef letters = stream(ref, owner.getValue().deadLetter());
            if (!source.containsKey(letters) || !documents.containsKey(letters)) {
                continue;
            }
            addMarks(
                    isWorkflow(ref)
                            ? RedriveMarks.ofPipeline(ref.name())
                            : RedriveMarks.ofGroup(ref.name()),
                    letters);
            if (owners.getOrDefault(letters, 0) > 1) {
                addMarks(RedriveMarks.ofPurges(isWorkflow(ref), ref.name()), letters);
            }
        }
    }

    private void addMarks(String name, ObjectRef letters) {
        ObjectRef marks = new ObjectRef("Group", letters.namespace(), name);
        if (!documents.containsKey(marks)
                && (!local.containsKey(marks) || order.allowDataLoss() || follows(marks))) {
            adopt(
                    marks,
                    given(marks)
                            .spec()
                            .with(GroupFields.STREAM, new ObjectName(letters.name()))
                            .with(GroupFields.MIRROR, true));
        }
    }

    Report<String> yaml() {
        return Report.of(
                documents.values().stream()
                        .map(DocumentView::yaml)
                        .collect(Collectors.joining("---\n")),
                notes);
    }

    private boolean mayMirror(ObjectRef stream) {
        SpecView here = read(local, stream).spec();
        if (!local.containsKey(stream)
                || (here.text(StreamFields.MIRROR_LINK).equals(order.link())
                        && here.text(StreamFields.MIRROR_STREAM).equals(name(stream)))) {
            return !(onlyAdds && here.is(StreamFields.MIRROR_RECORDS_ONLY, true));
        }
        if (onlyAdds) {
            return false;
        }
        if (here.has(StreamFields.MIRROR)) {
            notes.add("Skipped " + name(stream) + ": it mirrors another source.");
            return false;
        }
        // With links both ways, the local stream is the original of the source's stream.
        if (read(source, stream).isMirror()) {
            notes.add(
                    "Skipped "
                            + name(stream)
                            + ": it exists here, and is only a mirror at "
                            + order.link()
                            + ".");
            return false;
        }
        return true;
    }

    private void addMirror(ObjectRef stream) {
        addPlain(new ObjectRef("Namespace", "", stream.namespace()));
        SpecView spec =
                given(stream)
                        .spec()
                        .without(StreamFields.PARTITIONS)
                        .without(StreamFields.MAX_RECORD_SIZE);
        if (!local.containsKey(stream)) {
            spec = spec.without(StreamFields.REPLICAS).without(StreamFields.MIRROR);
            if (!hasTier && spec.has(StreamFields.LOCAL)) {
                spec = spec.without(StreamFields.LOCAL);
                notes.add(
                        stream
                                + " is tiered at the source. This cluster has no tier, so the mirror keeps all records on its disks.");
            }
        }
        ShorterLimits.of(read(source, stream).spec(), spec)
                .forEach(text -> notes.add(stream + ": " + text + "."));
        spec =
                spec.with(StreamFields.MIRROR_LINK, order.link())
                        .with(StreamFields.MIRROR_STREAM, name(stream));
        adopt(stream, withScope(spec, order, featureLevel < FeatureLevel.SAFE_DEFAULTS));
    }

    /**
     * Gives a mirror the choice of the command.
     *
     * @param namesKafkaGroups whether to write a default that older feature levels lack
     */
    static SpecView withScope(SpecView mirror, Mirroring.Order order, boolean namesKafkaGroups) {
        if (order.recordsOnly()) {
            return mirror.without(StreamFields.MIRROR_KAFKA_GROUPS)
                    .with(StreamFields.MIRROR_RECORDS_ONLY, true);
        }
        SpecView whole = mirror.without(StreamFields.MIRROR_RECORDS_ONLY);
        return namesKafkaGroups ? whole.with(StreamFields.MIRROR_KAFKA_GROUPS, true) : whole;
    }

    private void addGroup(ObjectRef group) {
        if (!mayFollow(group, List.of())) {
            return;
        }
        ObjectName input = new ObjectName(read(source, group).input());
        SpecView spec = given(group).spec();
        adopt(group, spec.with(GroupFields.MIRROR, true).with(GroupFields.STREAM, input));
        if (!spec.has(GroupFields.DEAD_LETTER)) {
            return;
        }
        ObjectRef letters = stream(group, spec.text(GroupFields.DEAD_LETTER));
        if (!source.containsKey(letters)) {
            if (letters.name().equals(GroupFields.NO_LETTERS.value())) {
                return;
            }
            addPlain(letters);
            notes.add(
                    "The dead letters of "
                            + name(group)
                            + " are not copied: the link's token sees no "
                            + name(letters)
                            + ".");
        } else if (!local.containsKey(letters) || order.allowDataLoss() || follows(letters)) {
            waiting.add(letters);
        } else {
            notes.add(
                    "The dead letters of "
                            + name(group)
                            + " are not copied: "
                            + name(letters)
                            + " is a local stream.");
        }
    }

    private void addWorkflow(ObjectRef ref) {
        SpecView spec = read(source, ref).spec();
        List<ObjectRef> needed = outputs(ref.namespace(), spec);
        // Calls travel through the input of the callee, and answers through that of the caller.
        for (ObjectRef partner : partnersOf.getOrDefault(ref, List.of())) {
            needed.add(
                    source.containsKey(partner)
                            ? stream(partner, read(source, partner).input())
                            : partner);
        }
        if (mayFollow(ref, needed)) {
            adopt(ref, spec.with(PipelineFields.MIRROR, true));
            connectorsOf.getOrDefault(ref, List.of()).forEach(this::addConnector);
            waiting.addAll(needed);
        }
    }

    /** Returns the streams of a connector, or the pipeline of a handler. */
    private static List<ObjectRef> used(Document connector) {
        String pipeline = connector.spec().pipeline();
        return pipeline != null
                ? List.of(new ObjectRef("Pipeline", connector.namespace(), pipeline))
                : connector.spec().streams().stream()
                        .map(name -> new ObjectRef("Stream", connector.namespace(), name))
                        .toList();
    }

    private void addConnector(Document connector) {
        ObjectRef ref = connector.ref();
        if (!visited.add(ref)) {
            return;
        }
        String account = connector.spec().account();
        ObjectRef own = account == null ? null : new ObjectRef("Account", ref.namespace(), account);
        if (connector.spec().mirror() != null || connector.spec().restore() != null) {
            leaveBehind(ref, "it is only a copy at " + order.link());
        } else if (own != null && !local.containsKey(own)) {
            leaveBehind(ref, "it needs " + own + " in this cluster, and a link copies no accounts");
        }
        if (mayFollow(ref, used(connector))) {
            notePlugins(connector);
            SpecView spec = read(source, ref).spec();
            adopt(
                    ref,
                    spec.with(WorkFields.MIRROR_LINK, order.link())
                            .with(WorkFields.MIRROR_ID, connector.id()));
            used(connector).stream().filter(used -> !isWorkflow(used)).forEach(waiting::add);
        }
    }

    private void notePlugins(Document connector) {
        // Workers also load local jars, so a missing plugin is no error.
        for (ObjectRef plugin : source.keySet()) {
            if (plugin.kind().equals("Plugin")
                    && plugin.namespace().equals(connector.namespace())
                    && !local.containsKey(plugin)
                    && visited.add(plugin)) {
                notes.add(plugin + " stays behind: push it here too, if a connector uses it.");
            }
        }
    }

    /** Returns the streams that a pipeline writes to, or the dead letters of a group. */
    static List<ObjectRef> outputs(String namespace, SpecView spec) {
        DocumentView document = DocumentView.NONE.named("", namespace, "").withSpec(spec);
        List<ObjectRef> outputs = new ArrayList<>();
        for (QualifiedName name : document.stageOutputs()) {
            outputs.add(new ObjectRef("Stream", name.namespace().value(), name.name().value()));
        }
        for (String name : List.of(document.deadLetter(), document.eventStream())) {
            if (!name.isEmpty()) {
                outputs.add(new ObjectRef("Stream", namespace, name));
            }
        }
        return outputs;
    }

    private boolean follows(ObjectRef ref) {
        return read(local, ref).isMirror();
    }

    private static boolean isWorkflow(ObjectRef ref) {
        return ref.kind().equals("Pipeline") || ref.kind().equals("Schedule");
    }

    /** Returns the local document of an object, or else that of the source. */
    private DocumentView given(ObjectRef ref) {
        return read(local.containsKey(ref) ? local : source, ref);
    }

    private void adopt(ObjectRef ref, SpecView spec) {
        // The source decides neither kind nor name, since the documents are applied with an admin's
        // rights.
        documents.put(
                ref, DocumentViews.header(ref).withLabels(given(ref).labels()).withSpec(spec));
    }

    private void addPlain(ObjectRef ref) {
        if (!local.containsKey(ref)) {
            documents.putIfAbsent(ref, DocumentViews.header(ref));
        }
    }

    private static DocumentView read(Map<ObjectRef, String> cluster, ObjectRef ref) {
        return DocumentViews.of(cluster.getOrDefault(ref, ""));
    }

    private static ObjectRef stream(ObjectRef group, String name) {
        return new ObjectRef("Stream", group.namespace(), name);
    }

    static String name(ObjectRef ref) {
        return ref.namespace() + "/" + ref.name();
    }
}
