package io.hadron.ddl;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.planner.ChangeHeap;
import io.hadron.core.cluster.planner.SystemDocuments;
import io.hadron.core.fields.KindDefinition;
import io.hadron.core.fields.StreamFields;
import io.hadron.core.model.FileText;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.Names;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OmittedCounts;
import io.hadron.core.model.Place;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.Spec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts YAML documents of all kinds to objects. */
final class DocumentReader {
    private static final Set<String> KINDS =
            Arrays.stream(Kind.values())
                    .map(Kind::text)
                    .collect(Collectors.toCollection(LinkedHashSet::new));

    private final NamespaceName defaultNamespace;
    private final Problems problems;
    private final List<DesiredObject> documents = new ArrayList<>();
    private final List<ObjectRef> broken = new ArrayList<>();

    /** The heap that further documents may take; negative once they have exceeded it. */
    private long freeBytes;

    DocumentReader(NamespaceName defaultNamespace, Problems problems, long freeBytes) {
        this.freeBytes = freeBytes;
        this.defaultNamespace = defaultNamespace;
        this.problems = problems;
    }

    boolean hasExceededHeap() {
        return freeBytes < 0;
    }

    List<DesiredObject> documents() {
        return documents;
    }

    List<ObjectRef> broken() {
        return broken;
    }

    void read(YamlNode root) {
        if (root instanceof YamlNode.Scalar scalar && scalar.isNothing()) {
            return;
        }
        if (documents.size() + broken.size() >= DdlLimits.MAX_DOCUMENTS) {
            problems.add(
                    ProblemCode.TOO_LARGE,
                    root.place(),
                    "more than " + DdlLimits.MAX_DOCUMENTS + " documents",
                    "apply them in parts");
            return;
        }
        if (!(root instanceof YamlNode.Mapping mapping)) {
            problems.add(
                    ProblemCode.INVALID_VALUE,
                    root.place(),
                    "a document must be a mapping with kind, metadata and spec" + lookAlike(root),
                    "see: hadron apply --help");
            return;
        }
        TreeMap<String, Place> places = new TreeMap<>();
        FieldReader fields = new FieldReader("", mapping, mapping.place(), problems, places);
        int before = problems.count();
        fields.require("kind");
        fields.word("kind", Kind::of, KINDS)
                .ifPresent(kind -> readKind(kind, fields, places, before));
    }

    private static String lookAlike(YamlNode root) {
        String found = root instanceof YamlNode.Scalar text ? FileText.lookAlike(text.text()) : "";
        return found.isEmpty() ? "" : "; it holds " + found;
    }

    private void readKind(
            Kind kind, FieldReader fields, SortedMap<String, Place> places, int before) {
        fields.require("metadata");
        FieldReader metadata = fields.mapping("metadata");

        if (!kind.available()) {
            problems.add(
                    ProblemCode.NOT_AVAILABLE_YET,
                    fields.placeOf("kind"),
                    "a " + kind + " has a secret, and cannot be a document",
                    "make it with: hadron "
                            + kind.text().toLowerCase(Locale.ROOT)
                            + " create NAME --role ROLE");
            return;
        }
        Optional<ObjectRef> ref = ref(kind, metadata);
        Labels labels = labels(metadata.mapping("labels"));
        metadata.finish();
        FieldReader spec = fields.mapping("spec");
        // A document with a wrong name still gets the problems of its spec.
        ObjectRef self =
                ref.orElseGet(() -> new ObjectRef(kind, kind.inNamespace() ? "x" : "", "x"));
        Optional<Spec> read = spec(self, spec).filter(_ -> ref.isPresent());
        spec.finish();
        fields.finish();
        // The places of nested fields are known only now.
        Origin origin = new Origin(fields.place(), places);
        Optional<DesiredObject> object =
                read.map(found ->
                        new DesiredObject(self, labels, found, omitted(kind, spec), origin));
        object.map(SystemDocuments::problem)
                .ifPresent(found ->
                        problems.add(found.code(), found.place(), found.message(), found.advice()));
        if (problems.count() == before && object.isPresent()) {
            documents.add(object.get());
            freeBytes -= ChangeHeap.of(object.get());
            if (hasExceededHeap()) {
                problems.stop();
            }
        } else {
            ref.ifPresent(broken::add);
        }
    }

    private Optional<ObjectRef> ref(Kind kind, FieldReader metadata) {
        Optional<String> name = metadata.requiredText("name");
        if (kind == Kind.NAMESPACE) {
            return checkedName("name", name, metadata, Names::namespaceProblem)
                    .map(text -> new ObjectRef(kind, "", text));
        }
        if (kind.isClusterWide()) {
            if (metadata.has("namespace") && metadata.text("namespace").isPresent()) {
                problems.add(
                        ProblemCode.UNKNOWN_FIELD,
                        metadata.placeOf("namespace"),
                        "metadata.namespace: the kind " + kind + " belongs to the whole cluster",
                        kind == Kind.LINK
                                ? "remove it"
                                : "remove it; a role names its namespaces in spec.allow");
            }
            return checkedName("name", name, metadata, Names::objectProblem)
                    .map(text -> ObjectRef.of(kind, text));
        }
        Optional<String> namespace =
                checkedName(
                        "namespace",
                        metadata.has("namespace")
                                ? metadata.text("namespace")
                                : Optional.of(defaultNamespace.value()),
                        metadata,
                        text ->
                                text.equals(NamespaceName.SYSTEM.value())
                                        ? null
                                        : Names.namespaceProblem(text));
        metadata.text("namespace");
        Optional<String> own =
                checkedName(
                        "name",
                        name,
                        metadata,
                        kind == Kind.STREAM ? Names::streamProblem : Names::objectProblem);
        return namespace.flatMap(in -> own.map(text -> new ObjectRef(kind, in, text)));
    }

    private Optional<String> checkedName(
            String field, Optional<String> name, FieldReader metadata, NameRule rule) {
        String problem = name.map(rule::problem).orElse(null);
        if (problem == null) {
            return name;
        }
        problems.add(
                ProblemCode.INVALID_NAME,
                metadata.placeOf(field),
                "metadata." + field + " " + Names.quoted(name.orElse("")) + ": " + problem,
                "choose another name");
        return Optional.empty();
    }

    private interface NameRule {
        @Nullable String problem(String name);
    }

    private Labels labels(FieldReader fields) {
        TreeMap<String, String> labels = new TreeMap<>();
        fields.freeTexts()
                .forEach((key, value) -> {
                    String problem =
                            value.matches(
                                            "(?s)[\u201c\u201d\u201e\u2018\u00ab].*[\u201c\u201d\u2019\u00bb]")
                                    ? "is in typographic quotation marks; use plain ones, or none"
                                    : Labels.problem(key, value);
                    if (problem == null) {
                        labels.put(key, value);
                    } else {
                        fields.problem(key, problem);
                    }
                });
        if (labels.size() > Labels.MAX_COUNT) {
            problems.add(
                    ProblemCode.TOO_LARGE,
                    fields.place(),
                    labels.size() + " labels, " + Labels.MAX_COUNT + " are allowed",
                    "remove some");
            return Labels.NONE;
        }
        return new Labels(labels);
    }

    private static Optional<Spec> spec(ObjectRef ref, FieldReader spec) {
        return ref.kind().isWork()
                ? Optional.of(WorkReader.read(ref.kind(), spec))
                : KindDefinition.of(ref.kind()).read(new SpecReader(spec), ref);
    }

    private static OmittedCounts omitted(Kind kind, FieldReader spec) {
        return kind == Kind.STREAM
                ? new OmittedCounts(
                        !spec.has(StreamFields.PARTITIONS.name()),
                        !spec.has(StreamFields.REPLICAS.name()))
                : OmittedCounts.NONE;
    }
}
