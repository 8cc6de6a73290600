package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.state.AccessLimits;
import io.hadron.core.model.DocumentHeap;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.RoleSpec;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.Spec;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import java.util.Comparator;
import java.util.List;

/**
 * Estimates the heap that a node needs while it parses, plans and answers a change set. That is far
 * more than the text, because a plan names every field, also those with a default. It is no part of
 * the {@link Planner}: a replay of the controller's log must accept every old change set.
 */
public final class ChangeHeap {
    public static final String ADVICE =
            "apply or delete the objects in parts (with --branch, add --keep), or raise HADRON_HEAP";

    private static final int OBJECT_BYTES = 2_000;
    private static final int PLACE_BYTES = 130;

    /** The two control groups of a new partition, in a trial of the change. */
    private static final int PARTITION_BYTES = 1_200;

    /** The document, two plans, the fingerprint, the command and the answer, as texts. */
    private static final int COPIES = 10;

    private ChangeHeap() {}

    /** Returns the bytes that one change set may need on a node with this heap. */
    public static long limit(long heapBytes) {
        return heapBytes / 4;
    }

    /** Returns the bytes for a document, without regard to a cluster. */
    public static long of(DesiredObject document) {
        return OBJECT_BYTES
                + (long) PLACE_BYTES * document.origin().fields().size()
                + COPIES * size(document.labels(), document.spec());
    }

    /** Returns the bytes for a document whose object does not exist yet. */
    public static long ofNew(DesiredObject document) {
        return of(document) + PARTITION_BYTES * partitions(document.spec());
    }

    public static long of(MetadataView view, List<DesiredObject> objects, List<ObjectRef> deletes) {
        long sum = 0;
        for (DesiredObject document : objects) {
            SchemaObject now = view.object(document.ref());
            long added = partitions(document.spec()) - (now == null ? 0 : partitions(now.spec()));
            sum += Math.max(of(document), ofStored(view, document.ref()));
            sum += PARTITION_BYTES * Math.max(0, added);
        }
        for (ObjectRef ref : deletes) {
            sum += ofStored(view, ref);
        }
        return sum;
    }

    /** Every node plans a change set that is applied, so the smallest heap counts. */
    public static List<Problem> refusals(MetadataView view, long bytes) {
        return view.nodes().stream()
                .filter(node -> heapOf(node) > 0 && bytes > limit(heapOf(node)))
                .min(Comparator.comparingLong(ChangeHeap::heapOf))
                .map(node -> List.of(refusal(node, bytes)))
                .orElse(List.of());
    }

    private static Problem refusal(NodeInfo node, long bytes) {
        return Problem.of(
                ProblemCode.LIMIT_EXCEEDED,
                "node "
                        + node.id()
                        + " has a heap of "
                        + (heapOf(node) >> 20)
                        + " MiB, of which one change set may take a quarter; this one needs "
                        + Math.ceilDiv(bytes, 1L << 20)
                        + " MiB",
                ADVICE);
    }

    /** Returns the heap for the variable parts of a stored document of any kind. */
    public static long size(Labels labels, Spec spec) {
        return DocumentHeap.bytes(labels, spec)
                + switch (spec) {
                    case WorkSpec work -> AccessLimits.bytes(work);
                    case RoleSpec role -> AccessLimits.bytes(role);
                    case IssuerSpec issuer -> AccessLimits.bytes(issuer);
                    case Spec _ -> 0L;
                };
    }

    private static long ofStored(MetadataView view, ObjectRef ref) {
        SchemaObject now = view.object(ref);
        return OBJECT_BYTES + (now == null ? 0 : COPIES * size(now.meta().labels(), now.spec()));
    }

    private static long partitions(Spec spec) {
        return switch (spec) {
            case StreamSpec stream -> stream.partitions();
            case WorkSpec work -> OwnedObjects.partitions(work);
            case Spec _ -> 0;
        };
    }

    private static long heapOf(NodeInfo node) {
        return node.profile().heapBytes();
    }
}
