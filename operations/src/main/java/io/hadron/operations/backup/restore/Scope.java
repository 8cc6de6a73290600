package io.hadron.operations.backup.restore;

import io.hadron.client.admin.ObjectRef;
import io.hadron.core.fields.GroupFields;
import io.hadron.core.fields.NamespaceFields;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Owned;
import io.hadron.core.model.QualifiedName;
import io.hadron.ddl.AddressKeys;
import io.hadron.ddl.ExportedDefaults;
import io.hadron.ddl.SpecView;
import io.hadron.ddl.WorkField;
import io.hadron.ddl.WorkFields;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.StoredTexts;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.SavedDocument;
import io.hadron.operations.backup.format.SavedPoint;
import io.hadron.operations.backup.format.SavedStream;
import io.hadron.operations.backup.inspect.NameList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the objects of a point that a restore brings back, and writes their documents. */
final class Scope {
    private final RestoreOptions options;
    private final ClusterObjects cluster;
    private final SavedPipelines pipelines;
    private final OwnedStreams owned;
    private final boolean hasState;
    private final Map<ObjectRef, SavedDocument> documents = new LinkedHashMap<>();
    private final Map<ObjectRef, SavedStream> streams = new LinkedHashMap<>();
    private final Map<ObjectRef, List<Draft>> readers = new HashMap<>();
    private final Map<ObjectRef, Draft> chosen = new LinkedHashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** The streams that had no leader at the point, or their owners. */
    private final Set<String> unavailable = new HashSet<>();

    Scope(SavedPoint point, RestoreOptions options, ClusterObjects cluster) {
        this.options = options;
        this.cluster = cluster;
        this.pipelines = new SavedPipelines(point.contents());
        this.owned = new OwnedStreams(point);
        this.hasState = point.hasState();
        index(point);
        List<ObjectRef> roots =
                options.streams().isEmpty()
                        ? List.copyOf(streams.keySet())
                        : options.streams().stream().map(Draft::stream).toList();
        for (ObjectRef root : roots) {
            if (!streams.containsKey(root)) {
                throw new OperationFailure(
                        FailureKind.NOT_FOUND,
                        "point "
                                + point.manifest().point()
                                + " of "
                                + point.manifest().time()
                                + " does not have "
                                + root,
                        "choose another point with --at"
                                + (streams.isEmpty()
                                        ? ""
                                        : ", or one of "
                                                + NameList.of(
                                                        streams.values().stream()
                                                                .map(SavedStream::name)
                                                                .toList())));
            }
            addStream(root, options.as() == null ? root : Draft.stream(options.as()));
        }
        if (options.as() == null) {
            addReaders(new ArrayDeque<>(roots));
            chosen.values().forEach(this::checkCallees);
            addOthers(options.streams().isEmpty() && point.contents().selection().isEmpty());
        }
        if (Boolean.TRUE.equals(options.access())) {
            saved("Role").forEach(this::addUnlessPresent);
        }
    }

    private void index(SavedPoint point) {
        for (String name : StoredTexts.streams(point.manifest().coverage().missing())) {
            var stream = io.hadron.core.model.ObjectRef.stream(QualifiedName.parse(name));
            unavailable.add(Owned.ownerOrSelf(stream).toString());
        }
        for (SavedDocument saved : point.contents().documents()) {
            ObjectRef ref = saved.ref();
            if (!Draft.KINDS.contains(ref.kind()) || ref.namespace().startsWith("_")) {
                throw OperationFailure.failed(
                        point.manifest().file()
                                + " has "
                                + ref
                                + ", which this version cannot restore",
                        "use the version of Hadron that wrote it, or a newer one");
            }
            if (!Owned.isOwned(ref.name())) {
                documents.put(ref, saved);
            }
        }
        for (SavedStream stream : point.contents().streams()) {
            if (!stream.isOwned()) {
                if (!documents.containsKey(Draft.stream(stream.name()))) {
                    throw BadFile.damaged(
                            point.manifest().file(),
                            "its point lacks the document of " + stream.name());
                }
                streams.put(Draft.stream(stream.name()), stream);
            }
        }
        for (Draft reader : saved("Group", "Pipeline", "Schedule")) {
            if (reader.view().isMirror() && reader.ref().kind().equals("Pipeline")) {
                warnings.add(
                        reader.ref()
                                + " followed a link. Its last stages and outputs may repeat with their keys, as after a forced promotion");
            }
            int level = point.manifest().coverage().featureLevel();
            SpecView spec = ExportedDefaults.removedFrom(reader.view(), level).spec();
            readers.computeIfAbsent(reader.input(), _ -> new ArrayList<>())
                    .add(reader.withSpec(spec.without(GroupFields.MIRROR)));
        }
    }

    private List<Draft> saved(String... kinds) {
        return documents.values().stream()
                .filter(saved -> List.of(kinds).contains(saved.ref().kind()))
                .map(saved -> Draft.of(saved.ref(), saved, null))
                .toList();
    }

    private SavedDocument savedOrDefault(ObjectRef ref) {
        return documents.getOrDefault(ref, new SavedDocument(ref, "", false));
    }

    private void addStream(ObjectRef saved, ObjectRef target) {
        SavedStream records = streams.get(saved);
        Draft draft = Draft.of(target, savedOrDefault(saved), records);
        SpecView spec = draft.spec().without(StreamFields.MIRROR);
        if (draft.spec().has(StreamFields.MIRROR_RESTORE)) {
            warnings.add(
                    saved
                            + " was being restored at this point, so it may lack records and progress. Choose another point with --at");
        } else if (draft.view().isMirror()) {
            warnings.add(
                    saved
                            + " was a mirror. It comes back as an ordinary stream, which copies nothing");
        }
        if (records != null && !records.partitions().isEmpty()) {
            spec = spec.with(StreamFields.PARTITIONS, records.partitions().size());
            if (!spec.has(StreamFields.MAX_RECORD_SIZE) && records.maxRecordBytes() > 0) {
                spec =
                        spec.with(
                                StreamFields.MAX_RECORD_SIZE,
                                new DataSize(records.maxRecordBytes()));
            }
        }
        if (options.replicas() != null) {
            spec = spec.with(StreamFields.REPLICAS, options.replicas());
        }
        if (options.keepAll()) {
            spec = spec.without(StreamFields.RETENTION_TIME).without(StreamFields.RETENTION_SIZE);
        }
        if (options.noTier()) {
            spec = spec.without(StreamFields.LOCAL);
        }
        chosen.put(target, draft.withSpec(spec));
        ObjectRef namespace = new ObjectRef("Namespace", "", target.namespace());
        if (cluster.find(namespace) == null) {
            chosen.computeIfAbsent(
                    namespace, _ -> Draft.of(namespace, savedOrDefault(namespace), null));
        }
    }

    /** Adds groups, pipelines and schedules, and the missing streams that they write. */
    private void addReaders(Deque<ObjectRef> inputs) {
        while (!inputs.isEmpty()) {
            for (Draft reader : readers.getOrDefault(inputs.remove(), List.of())) {
                chosen.put(reader.ref(), reader);
                warnOfDropped(reader);
                for (ObjectRef output : outputs(reader)) {
                    if (chosen.containsKey(output)) {
                        continue;
                    }
                    if (cluster.find(output) != null
                            && !cluster.isStaged(output)
                            && !feedsStaged(output)) {
                        warnings.add(
                                output
                                        + " exists and stays as it is. "
                                        + reader.ref()
                                        + " may write records to it again");
                    } else if (streams.containsKey(output)) {
                        addStream(output, output);
                        inputs.add(output);
                        warnings.add(
                                output + " is restored too, since " + reader.ref() + " needs it");
                    } else {
                        addStream(output, output);
                        warnings.add(
                                output
                                        + " is created empty: "
                                        + reader.ref()
                                        + " needs it, and the point lacks its records");
                    }
                }
            }
        }
    }

    /**
     * An earlier revision may name a stream that was deleted before the point. It stays deleted.
     */
    private List<ObjectRef> outputs(Draft reader) {
        return Stream.of(
                        reader.outputs().stream().filter(output -> !meansDropping(reader, output)),
                        pipelines.outputs(reader).filter(documents::containsKey),
                        calleeInputs(reader))
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** A group's {@code deadLetter: none} names a stream only if there is one. */
    private boolean meansDropping(Draft reader, ObjectRef output) {
        return reader.is("Group")
                && output.name().equals(GroupFields.NO_LETTERS.value())
                && !documents.containsKey(output);
    }

    /** The point has the documents of all pipelines, also of those without their state. */
    private Stream<ObjectRef> calleeInputs(Draft caller) {
        return pipelines.callees(caller).stream().filter(documents::containsKey).map(this::inputOf);
    }

    private ObjectRef inputOf(ObjectRef pipeline) {
        return Draft.of(pipeline, savedOrDefault(pipeline), null).input();
    }

    /** Without its callee, each open call would fail with an unknown outcome. */
    private void checkCallees(Draft caller) {
        for (ObjectRef callee : pipelines.callees(caller)) {
            if (!documents.containsKey(callee)
                    || chosen.containsKey(callee)
                    || cluster.find(callee) != null) {
                continue;
            }
            ObjectRef input = inputOf(callee);
            boolean saved = streams.containsKey(input);
            throw new OperationFailure(
                    saved ? FailureKind.CONFLICT : FailureKind.NOT_FOUND,
                    caller.ref()
                            + " calls "
                            + callee
                            + ", which cannot be restored: "
                            + (saved
                                    ? "its input " + input + " exists"
                                    : "the point lacks its input " + input),
                    (saved
                                    ? "delete that stream to restore it too"
                                    : "choose another point with --at")
                            + ", or apply that pipeline first; the open calls then start their children again");
        }
    }

    private void warnOfDropped(Draft reader) {
        if (pipelines.hasUnplaced(reader)) {
            pipelines
                    .outputs(reader)
                    .filter(output ->
                            !documents.containsKey(output) && cluster.find(output) == null)
                    .forEach(output ->
                            warnings.add(
                                    reader.ref()
                                            + " has unplaced outputs. Any for "
                                            + output
                                            + " are dropped, since that stream was deleted before the point"));
        }
    }

    /** An interrupted last step may have finished a stream, and not its readers. */
    private boolean feedsStaged(ObjectRef stream) {
        return cluster.isPromoted(stream)
                && readers.getOrDefault(stream, List.of()).stream()
                        .anyMatch(reader -> cluster.isStaged(reader.ref()));
    }

    private void addOthers(boolean everything) {
        if (options.streams().isEmpty()) {
            saved(Draft.STATELESS.toArray(String[]::new)).forEach(this::addUnlessPresent);
        }
        if (everything) {
            saved("Plugin").stream()
                    .filter(plugin -> !needsUnavailable(plugin))
                    .forEach(this::addUnlessPresent);
        }
        for (Draft work : saved("Connector", "Job")) {
            if (everything && needsUnavailable(work)) {
                warnings.add(work.ref() + " is left out: the point lacks a stream that it needs");
            } else if (everything) {
                chosen.put(work.ref(), work);
            } else if (work.used().stream().anyMatch(chosen::containsKey)) {
                String obstacle = obstacle(work);
                if (obstacle == null) {
                    addConnector(work);
                } else {
                    warnings.add(work.ref() + " is left out: " + obstacle);
                }
            }
        }
    }

    /** A connector would start afresh without its own streams, or skip what its output lacks. */
    private boolean needsUnavailable(Draft work) {
        if (unavailable.contains(work.ref().toString())) {
            return true;
        }
        return !unavailable.isEmpty()
                && !work.is("Plugin")
                && work.used().stream()
                        .filter(documents::containsKey)
                        .map(used -> used.kind().equals("Pipeline") ? inputOf(used) : used)
                        .anyMatch(stream -> unavailable.contains(stream.toString()));
    }

    /** Returns why a connector or job cannot come with the chosen streams, or null. */
    private @Nullable String obstacle(Draft work) {
        if (!hasState || work.is("Job")) {
            return "only a restore of a whole cluster has "
                    + (hasState ? "jobs" : "connectors and jobs");
        }
        if (cluster.isForeign(work.ref())) {
            return "it exists, and stays as it is";
        }
        if (owned.saved(work).isEmpty()) {
            return "the point lacks its tasks and its parked records";
        }
        return work.used().stream()
                .filter(used ->
                        !chosen.containsKey(used)
                                && (cluster.find(used) == null
                                        || used.name().equals(work.spec().text(WorkFields.INPUT))))
                .findFirst()
                .map(used -> "it needs " + used + ", which is not restored")
                .orElse(null);
    }

    private void addConnector(Draft connector) {
        chosen.put(connector.ref(), connector);
        for (Draft needed : saved("Account", "Plugin")) {
            if (!needed.serves(connector)) {
                continue;
            }
            if (needed.is("Account") || !owned.saved(needed).isEmpty()) {
                addUnlessPresent(needed);
            } else if (cluster.find(needed.ref()) == null) {
                warnings.add(
                        connector.ref()
                                + " needs "
                                + needed.ref()
                                + ", whose files the point lacks. Use hadron plugin push");
            }
        }
    }

    /**
     * Returns the namespaces with a quota, except those that the cluster has with other settings.
     */
    Map<String, Draft> quotas(ClusterObjects now) {
        return saved("Namespace").stream()
                .filter(namespace -> namespace.spec().has(NamespaceFields.QUOTA))
                .filter(namespace ->
                        now.find(namespace.ref()) == null
                                || (options.as() == null
                                        && now.view(namespace.ref()).equals(namespace.view())))
                .collect(
                        Collectors.toMap(
                                namespace -> namespace.ref().name(), namespace -> namespace));
    }

    /** A saved role or issuer could lock the operator out, or undo a later repair. */
    private void addUnlessPresent(Draft draft) {
        Optional<ObjectRef> twin = draft.is("Issuer") ? cluster.twin(draft) : Optional.empty();
        if (twin.isPresent()) {
            warnings.add(
                    draft.ref()
                            + " is left out, since "
                            + twin.get()
                            + " takes the same credentials. The point has: "
                            + Json.compact(draft.document()));
        } else if (!cluster.isForeign(draft.ref())) {
            if (draft.is("Issuer") && Boolean.FALSE.equals(options.access())) {
                warnings.add(
                        draft.ref()
                                + " is left out by --without-access. The point has: "
                                + Json.compact(draft.document()));
            } else {
                chosen.put(draft.ref(), draft);
            }
        } else if (!cluster.view(draft.ref()).equals(draft.view())) {
            warnings.add(
                    draft.ref()
                            + " exists and stays as it is. The point has: "
                            + withoutKeys(draft));
        }
    }

    /** Returns the objects, each after those that it needs. */
    List<Draft> drafts() {
        Map<ObjectRef, Draft> ordered = new LinkedHashMap<>();
        Set<ObjectRef> seen = new HashSet<>();
        chosen.values().forEach(draft -> addAfterCallees(draft, seen, ordered));
        return ordered.values().stream()
                .sorted(Comparator.comparingInt(draft -> Draft.KINDS.indexOf(draft.ref().kind())))
                .toList();
    }

    private void addAfterCallees(Draft draft, Set<ObjectRef> seen, Map<ObjectRef, Draft> ordered) {
        if (seen.add(draft.ref())) {
            for (String name : draft.view().callees()) {
                Draft callee = chosen.get(new ObjectRef("Pipeline", draft.ref().namespace(), name));
                if (callee != null) {
                    addAfterCallees(callee, seen, ordered);
                }
            }
            ordered.put(draft.ref(), draft);
        }
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private static String withoutKeys(Draft draft) {
        SpecView spec = draft.spec();
        WorkField field = WorkFields.ENDPOINT;
        if (spec.has(field)) {
            spec = spec.with(field, AddressKeys.hide(field.name(), spec.text(field), false));
        }
        return Json.compact(draft.withSpec(spec).document());
    }
}
