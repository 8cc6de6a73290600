package io.hadron.operations.link;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.fields.GroupFields;
import io.hadron.core.fields.PipelineFields;
import io.hadron.core.fields.StreamFields;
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

/**
 * Derives the documents of mirrors from the source's documents. A stream or group that exists here
 * keeps its own settings. A pipeline, schedule or connector always gets those of the source.
 */
final class MirrorDocuments {
    private final Mirroring.Order order;
    private final boolean hasTier;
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

    MirrorDocuments(
            Mirroring.Order order,
            List<ObjectInfo> atSource,
            List<ObjectInfo> here,
            boolean hasTier) {
        this.hasTier = hasTier;
        this.order = order;
        here.forEach(object -> local.put(object.ref(), object.yaml()));
        for (ObjectInfo object : atSource) {
            ObjectRef ref = object.ref();
            source.put(ref, object.yaml());
            if (order.groups() && ref.kind().equals("Group") && !Owned.isOwned(ref.name())) {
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
        if (order.groups() && groupsOf.isEmpty()) {
            notes.add(
                    "The link's token sees no native group. If "
                            + order.link()
                            + " has any, give the token the right view on them.");
        }
        if (order.pipelines() && workflowsOf.isEmpty()) {
            notes.add(
                    "The link's token sees no pipeline or schedule. If "
                            + order.link()
                            + " has any, give the token the right view on them.");
        }
    }

    void add(StreamPattern pattern) {
        if (!waiting.addAll(source.keySet().stream().filter(pattern::matches).toList())) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "no stream of " + order.link() + " matches " + pattern,
                    "correct the pattern, or let the link's token consume the streams");
        }
        while (!waiting.isEmpty()) {
            ObjectRef stream = waiting.remove();
            if (visited.add(stream) && mayMirror(stream)) {
                addMirror(stream);
                groupsOf.getOrDefault(stream, List.of()).forEach(this::addGroup);
                workflowsOf.getOrDefault(stream, List.of()).forEach(this::addWorkflow);
                connectorsOf.getOrDefault(stream, List.of()).forEach(this::addConnector);
            }
        }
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
            return true;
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
        adopt(stream, order.groups() ? spec.with(StreamFields.MIRROR_KAFKA_GROUPS, true) : spec);
    }

    private void addGroup(ObjectRef group) {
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
        if (!order.pipelines()) {
            if (!follows(ref)) {
                notes.add(ref + " stays behind: add --pipelines to follow it.");
            }
            return;
        }
        SpecView spec = read(source, ref).spec();
        adopt(ref, spec.with(PipelineFields.MIRROR, true));
        connectorsOf.getOrDefault(ref, List.of()).forEach(this::addConnector);
        for (ObjectRef output : outputs(ref.namespace(), spec)) {
            if (!source.containsKey(output)) {
                throw new OperationFailure(
                        FailureKind.NOT_FOUND,
                        ref
                                + " writes to "
                                + name(output)
                                + ", which the link's token does not see",
                        "let the token consume that stream at " + order.link());
            }
            waiting.add(output);
        }
        partnersOf.getOrDefault(ref, List.of()).forEach(partner -> addPartner(ref, partner));
    }

    /** Calls travel through the input of the callee, and answers through that of the caller. */
    private void addPartner(ObjectRef pipeline, ObjectRef partner) {
        if (!source.containsKey(partner)) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    pipeline + " calls " + partner + ", which the link's token does not see",
                    "let the token view that pipeline, and consume its input, at " + order.link());
        }
        ObjectRef input = stream(partner, read(source, partner).input());
        if (!source.containsKey(input)) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    pipeline
                            + " exchanges calls with "
                            + partner
                            + ", whose input "
                            + name(input)
                            + " the link's token does not see",
                    "let the token consume that stream at " + order.link());
        }
        waiting.add(input);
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
        if (!visited.add(ref) || (!order.connectors() && follows(ref))) {
            return;
        }
        if (!order.connectors()) {
            notes.add(ref + " stays behind: add --connectors to follow it.");
        } else if (connector.spec().mirror() != null || connector.spec().restore() != null) {
            notes.add(ref + " stays behind: it is only a copy at " + order.link() + ".");
        } else {
            checkLocalNeeds(connector);
            SpecView spec = read(source, ref).spec();
            adopt(
                    ref,
                    spec.with(WorkFields.MIRROR_LINK, order.link())
                            .with(WorkFields.MIRROR_ID, connector.id()));
            // The plan names a stream that the token does not see.
            used(connector).stream()
                    .filter(used -> !isWorkflow(used) && source.containsKey(used))
                    .forEach(waiting::add);
        }
    }

    private void checkLocalNeeds(Document connector) {
        String name = connector.spec().account();
        ObjectRef account =
                name == null ? null : new ObjectRef("Account", connector.namespace(), name);
        if (account != null && !local.containsKey(account)) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    connector.ref() + " needs " + account + ", and a link copies no accounts",
                    "apply the account here, give the workers here its secrets, and repeat the command");
        }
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
