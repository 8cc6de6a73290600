package io.hadron.operations.backup.restore;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectRef;
import io.hadron.objectstore.ObjectStore;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.backup.format.BadFile;
import io.hadron.operations.backup.format.Catalog;
import io.hadron.operations.backup.format.ChainCheck;
import io.hadron.operations.backup.format.Manifest;
import io.hadron.operations.backup.inspect.PointChoice;
import io.hadron.operations.backup.inspect.StatusLines;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Deletes the objects of an unfinished restore. Reads no pack, since damage may have stopped the
 * restore.
 */
public final class GivingUp {
    private static final int MAX_OBJECTS = 9_000;

    private GivingUp() {}

    public static GiveUpResult run(Call call, ObjectStore store, RestoreOptions options) {
        try (var _ = new StatusLines(call::say, "Giving up the restore")) {
            ChainCheck chain = PointChoice.choose(Catalog.read(store), options.at(), call::say);
            BadFile bad = chain.badManifest(chain.chain().last());
            if (bad != null) {
                throw bad.failure();
            }
            Manifest point = chain.manifests().getLast();
            Admission.checkCaller(call);
            List<ObjectRef> staged =
                    unused(new ClusterObjects(call.admin(), options.tag(point)), point);
            staged.stream()
                    .gather(Gatherers.windowFixed(MAX_OBJECTS))
                    .forEachOrdered(some -> delete(call, some));
            return new GiveUpResult(
                    point.point(), point.time(), staged.stream().map(String::valueOf).toList());
        }
    }

    /** The heap of the nodes limits a change set, so a refused one is halved. */
    private static void delete(Call call, List<ObjectRef> refs) {
        try {
            call.admin().delete(refs, true);
        } catch (HadronException e) {
            if (e.code() != ErrorCode.LIMIT_EXCEEDED || refs.size() == 1) {
                throw e;
            }
            delete(call, refs.subList(0, refs.size() / 2));
            delete(call, refs.subList(refs.size() / 2, refs.size()));
        }
    }

    /** Returns each object before those that it needs. */
    private static List<ObjectRef> unused(ClusterObjects cluster, Manifest point) {
        List<ObjectRef> staged = cluster.staged();
        if (staged.isEmpty()) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    "there is no unfinished restore of point "
                            + point.point()
                            + " with these flags",
                    "use the flags of that restore, and --at with the time in the label "
                            + Draft.LABEL);
        }
        // The last step may have taken the label from all promoted streams.
        if (staged.stream().noneMatch(ref -> cluster.view(ref).isMirror())
                || staged.stream().anyMatch(cluster::isPromoted)) {
            throw new OperationFailure(
                    FailureKind.CONFLICT,
                    "the restored streams are writable, and may have new records",
                    "finish the restore without --give-up, or use hadron delete");
        }
        Set<ObjectRef> open = new HashSet<>(staged);
        List<ObjectRef> ordered = new ArrayList<>();
        staged.reversed().forEach(ref -> addAfterCallees(ref, cluster, open, ordered));
        return ordered.reversed().stream()
                .sorted(Comparator.comparingInt(ref -> -Draft.KINDS.indexOf(ref.kind())))
                .toList();
    }

    private static void addAfterCallees(
            ObjectRef ref, ClusterObjects cluster, Set<ObjectRef> open, List<ObjectRef> ordered) {
        if (open.remove(ref)) {
            for (String callee : cluster.view(ref).callees()) {
                addAfterCallees(
                        new ObjectRef("Pipeline", ref.namespace(), callee), cluster, open, ordered);
            }
            ordered.add(ref);
        }
    }
}
