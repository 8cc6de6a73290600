package io.hadron.server.api.schema;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.wire.BranchLeftovers;
import io.hadron.proto.wire.ChangeRequest;
import io.hadron.proto.wire.ChangeResponse;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Refuses the files of a branch while the branch has objects that they lack. Otherwise a renamed
 * pipeline would run beside its old self. On virtual threads.
 */
public record LeftoverCheck(FreshMetadata fresh, Guard guard) {
    private static final int MOST_NAMED = 50;

    /** Adds to a plan the refusal of its leftovers, and the objects that pruning would delete. */
    public ChangeResponse addTo(ChangeResponse plan, SchemaRequestParser.Documents documents)
            throws RequestFailure, InterruptedException {
        if (!isAsked(documents.request())) {
            return plan;
        }
        MetadataView view = fresh.fresh();
        if (view.featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
            return plan;
        }
        List<SchemaObject> leftovers = leftovers(view, documents);
        BranchLeftovers.Builder shown = BranchLeftovers.newBuilder();
        leftovers.stream()
                .filter(prunable(documents))
                .filter(guard::shows)
                .forEach(object -> shown.addObjects(SchemaWireCodec.ref(object.ref())));
        return plan.toBuilder()
                .setLeftovers(shown)
                .addAllProblems(SchemaWireCodec.problems(problems(documents, leftovers)))
                .build();
    }

    public void require(SchemaRequestParser.Documents documents)
            throws RequestFailure, InterruptedException {
        if (!isAsked(documents.request())) {
            return;
        }
        MetadataView view = fresh.fresh();
        List<Problem> problems = problems(documents, leftovers(view, documents));
        if (view.featureLevel() >= FeatureLevel.SAFE_DEFAULTS && !problems.isEmpty()) {
            throw SchemaWireCodec.rejected(problems);
        }
    }

    private static boolean isAsked(ChangeRequest request) {
        return !request.getBranch().isEmpty() && !request.getKeep();
    }

    private static List<SchemaObject> leftovers(
            MetadataView view, SchemaRequestParser.Documents documents) {
        ChangeRequest request = documents.request();
        // Unreadable or outdated files do not tell what is wanted, and are refused anyway.
        if (!documents.parsed().problems().isEmpty()
                || view.branchRevision(request.getBranch()) > request.getRevision()) {
            return List.of();
        }
        Set<ObjectRef> named = new HashSet<>(documents.deletes());
        documents.parsed().documents().forEach(document -> named.add(document.ref()));
        return view.objects().stream()
                .filter(object -> isOf(request.getBranch(), object))
                .filter(object -> !named.contains(object.ref()) && !isPermanent(object.ref()))
                .toList();
    }

    private static boolean isOf(String branch, SchemaObject object) {
        Managed managed = object.meta().managed();
        return managed != null && managed.branch().equals(branch);
    }

    /** Tells whether nobody can delete the object. */
    private static boolean isPermanent(ObjectRef ref) {
        return ref.equals(ObjectRef.namespace(NamespaceName.DEFAULT))
                || (!ref.kind().isClusterWide()
                        && ref.kind() != Kind.GROUP
                        && ref.namespaceName().equals(NamespaceName.SYSTEM));
    }

    /**
     * All namespaces share the names of branches, so an object outside the namespaces of the files
     * may be another team's.
     */
    private static Predicate<SchemaObject> prunable(SchemaRequestParser.Documents documents) {
        Set<NamespaceName> namespaces =
                documents.parsed().documents().stream()
                        .map(document -> document.ref())
                        .filter(ref -> !ref.kind().isClusterWide())
                        .map(ObjectRef::namespaceName)
                        .collect(Collectors.toSet());
        return object ->
                !object.ref().kind().isClusterWide()
                        && namespaces.contains(object.ref().namespaceName());
    }

    private List<Problem> problems(
            SchemaRequestParser.Documents documents, List<SchemaObject> leftovers) {
        String branch = "branch " + documents.request().getBranch();
        Predicate<SchemaObject> prunable = prunable(documents);
        List<Problem> problems = new ArrayList<>();
        problems.addAll(
                refusal(
                        branch + " has objects that the files lack: ",
                        leftovers.stream().filter(prunable).toList(),
                        "add their files, delete them with --prune, or let them run on with --keep"));
        problems.addAll(
                refusal(
                        branch + " has objects outside the namespaces of the files: ",
                        leftovers.stream().filter(prunable.negate()).toList(),
                        "if they are another team's, use a branch of your own; if they are yours, add their files, let them run on with --keep, or delete them by name with hadron delete --take-over"));
        return problems;
    }

    private List<Problem> refusal(String text, List<SchemaObject> leftovers, String advice) {
        if (leftovers.isEmpty()) {
            return List.of();
        }
        List<SchemaObject> named =
                leftovers.stream().filter(guard::shows).limit(MOST_NAMED).toList();
        String names =
                named.stream()
                        .map(object -> object.ref().toString())
                        .collect(Collectors.joining(", "));
        int others = leftovers.size() - named.size();
        String list =
                named.isEmpty()
                        ? others + " that you may not see"
                        : others == 0 ? names : names + " and " + others + " more";
        return List.of(Problem.of(ProblemCode.NOT_IN_FILES, text + list, advice));
    }
}
