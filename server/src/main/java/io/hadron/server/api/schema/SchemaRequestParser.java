package io.hadron.server.api.schema;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.planner.DocumentDefaults;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.DdlResult;
import io.hadron.ddl.SourceFile;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.ChangeRequest;
import io.hadron.proto.wire.DeleteRequest;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import io.hadron.server.api.calls.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/** Reads the documents and names in requests on the schema, without a look at the metadata. */
public final class SchemaRequestParser {
    private SchemaRequestParser() {}

    /** A request with its parsed files, and the objects that it prunes. */
    public record Documents(ChangeRequest request, DdlResult parsed, List<ObjectRef> deletes) {
        /** Includes the objects of broken documents, since a plan looks them up too. */
        public Needs needs() {
            List<Needs> needs = new ArrayList<>();
            DocumentDefaults.together(parsed.documents())
                    .forEach(document -> needs.add(new Needs.OfDocument(document)));
            parsed.broken().forEach(ref -> needs.add(Needs.change(ref)));
            deletes.forEach(ref -> needs.add(Needs.deletion(ref)));
            if (request.getTakeOver() || !request.getBranch().isEmpty()) {
                // Both give even an unchanged object a new owner.
                parsed.documents().forEach(document -> needs.add(Needs.change(document.ref())));
            }
            if (!request.getBranch().isEmpty()) {
                needs.add(new Needs.On(Right.MANAGE, new Target.Branch(request.getBranch())));
            }
            return new Needs.All(needs);
        }
    }

    public static ChangeSet deletion(DeleteRequest request) throws RequestFailure {
        List<ObjectRef> refs = deletable(request.getObjectsList());
        ChangeSet.Options options =
                request.getAllowDataLoss()
                        ? ChangeSet.Options.NONE.allowing(refs)
                        : ChangeSet.Options.NONE;
        return ChangeSet.deletion(
                requestId(request.getRequestId()),
                refs,
                request.getTakeOver() ? options.takingOver() : options);
    }

    private static List<ObjectRef> deletable(List<io.hadron.proto.wire.ObjectRef> objects)
            throws RequestFailure {
        List<ObjectRef> refs = new ArrayList<>();
        for (io.hadron.proto.wire.ObjectRef object : objects) {
            refs.add(ref(object));
            if (!refs.getLast().kind().isClusterWide() && refs.getLast().kind() != Kind.GROUP) {
                requireOwn(refs.getLast().namespaceName());
            }
        }
        return refs;
    }

    public static Documents documents(ChangeRequest request) throws RequestFailure {
        List<ObjectRef> deletes = deletable(request.getDeletesList());
        List<SourceFile> files =
                request.getFilesList().stream()
                        .map(file -> new SourceFile(file.getName(), file.getText()))
                        .toList();
        return new Documents(
                request, DdlParser.parse(files, namespace(request.getNamespace())), deletes);
    }

    public static ChangeSet changeSet(Documents documents) throws RequestFailure {
        ChangeRequest request = documents.request();
        try {
            TreeSet<ObjectRef> allowed = new TreeSet<>();
            request.getAllowDataLossList().forEach(text -> allowed.add(ObjectRef.parse(text)));
            Managed managed =
                    request.getBranch().isEmpty()
                            ? null
                            : new Managed(request.getBranch(), request.getRevision());
            return new ChangeSet(
                    requestId(request.getRequestId()),
                    documents.parsed().documents(),
                    documents.deletes(),
                    new ChangeSet.Options(managed, request.getTakeOver(), allowed, 0));
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    public static ObjectRef ref(io.hadron.proto.wire.ObjectRef object) throws RequestFailure {
        Kind kind =
                Kind.of(object.getKind())
                        .orElseThrow(() ->
                                new RequestFailure(
                                        ErrorCode.INVALID_REQUEST,
                                        "unknown kind "
                                                + object.getKind()
                                                + "; known: "
                                                + Kind.availableKinds()));
        if (!kind.available()) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "users and tokens are not documents; see: hadron "
                            + kind.text().toLowerCase(Locale.ROOT)
                            + " --help");
        }
        try {
            return new ObjectRef(
                    kind, kind.inNamespace() ? object.getNamespace() : "", object.getName());
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_NAME, String.valueOf(e.getMessage()));
        }
    }

    private static NamespaceName namespace(String name) throws RequestFailure {
        try {
            return name.isEmpty() ? NamespaceName.DEFAULT : new NamespaceName(name);
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_NAME, String.valueOf(e.getMessage()));
        }
    }

    private static void requireOwn(NamespaceName namespace) throws RequestFailure {
        if (namespace.equals(NamespaceName.SYSTEM)) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.INVALID_NAME,
                                    "the namespace " + namespace + " belongs to the broker")
                            .setAdvice(
                                    "To free space, apply a shorter retention to events, audit or metrics.")
                            .build());
        }
    }

    private static String requestId(String id) throws RequestFailure {
        if (id.length() > ChangeSet.MAX_REQUEST_ID) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST,
                    "request id is longer than " + ChangeSet.MAX_REQUEST_ID);
        }
        return id;
    }
}
