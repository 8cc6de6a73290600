package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.placement.ReplicaCost;
import io.hadron.core.cluster.planner.ChangeHeap;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.DocumentHeap;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Labels;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.Reserve;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Spec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Computes the heap that nodes need for their partitions and documents, and refuses change sets for
 * which a node has too little. The check comes before the command is sent: the machine itself must
 * not refuse what older nodes accept.
 */
public final class HeapNeed {
    private static final long MIB = 1L << 20;

    /**
     * Labels, stages and the other variable parts of documents may take this fraction of a heap.
     */
    private static final int DOCUMENT_SHARE = 16;

    /**
     * A branch is never forgotten. It takes up to 512 bytes, and all may take 1/32 of a heap, with
     * a {@link Reserve} on top.
     */
    private static final int HEAP_PER_BRANCH = 32 * 512;

    /** All requests that a node runs at once add at most an eighth in steps of this fraction. */
    private static final int SMALL_SHARE = 2_048;

    /**
     * The result of a trial.
     *
     * @param large the command adds so much that it must not pass beside others of its kind, which
     *     were tried on the same state
     */
    public record Trial(List<Problem> refusals, boolean large) {}

    private HeapNeed() {}

    /** The heap that a node needs to start and serve, in bytes. */
    public static long of(MetadataView view, NodeId node) {
        return ReplicaCost.atRest(view).of(node);
    }

    /** The JVM option for a heap of at least this size. */
    public static String setting(long bytes) {
        long step = 64 * MIB;
        return "-Xmx" + (bytes + step - 1) / step * 64 + "m";
    }

    /**
     * One problem for each node that would need more heap than it has. Nodes that do not report
     * their heap are not checked.
     *
     * @param view the current metadata
     * @param command the change set to check
     */
    public static List<Problem> refusals(MetadataView view, MetadataCommand command) {
        return trial(view, command).refusals();
    }

    /** As {@link #refusals}. Only growth is refused, so a cluster above a limit can shrink. */
    public static Trial trial(MetadataView view, MetadataCommand command) {
        if (!(view instanceof MetadataState state)) {
            return new Trial(List.of(), false);
        }
        long addedBytes = 0;
        if (command instanceof MetadataCommand.ApplyChangeSet apply) {
            List<DesiredObject> objects = apply.changes().objects();
            List<Problem> tooLarge =
                    ChangeHeap.refusals(
                            view, ChangeHeap.of(view, objects, apply.changes().deletes()));
            if (!tooLarge.isEmpty()) {
                return new Trial(tooLarge, true);
            }
            for (DesiredObject object : objects) {
                SchemaObject now = view.object(object.ref());
                long before = now == null ? 0 : documentBytes(now.meta().labels(), now.spec());
                addedBytes += Math.max(0, documentBytes(object.labels(), object.spec()) - before);
            }
        }
        MetadataState next = MetadataMachine.apply(state, state.version() + 1, command).state();
        List<Problem> problems = new ArrayList<>();
        ReplicaCost present = ReplicaCost.planned(state);
        ReplicaCost planned = ReplicaCost.planned(next);
        long ownBranches = branchesOfHolder(state, next, command);
        boolean large = false;
        for (NodeInfo node : next.nodes()) {
            long heap = node.profile().heapBytes();
            long before = present.of(node.id());
            long after = planned.of(node.id());
            if (heap > 0
                    && ownBranches > 0
                    && !Reserve.allows(
                            ownBranches, next.branches().size(), heap / HEAP_PER_BRANCH)) {
                problems.add(beyondBranches(node, next.branches().size()));
            }
            large |= heap > 0 && Math.max(after - before, addedBytes) > heap / SMALL_SHARE;
            if (heap > 0 && after > heap && after > before) {
                long added = (long) next.partitionCount() - state.partitionCount();
                problems.add(refusal(node, added, heap, before, after));
            } else if (heap > 0
                    && after > before
                    && !Reserve.allowsWithin(after, after, heap)
                    && isShared(state, command)) {
                Map<NamespaceName, Long> held = present.byNamespace(node.id());
                planned.byNamespace(node.id())
                        .forEach((namespace, own) -> {
                            if (own > held.getOrDefault(namespace, 0L)
                                    && !Reserve.allowsWithin(own, after, heap)) {
                                problems.add(beyondShare(node, namespace, after));
                            }
                        });
            }
        }
        if (addedBytes > 0) {
            next.nodes().stream()
                    .filter(node -> node.profile().heapBytes() > 0)
                    .min(Comparator.comparingLong(node -> node.profile().heapBytes()))
                    .flatMap(node -> beyondDocuments(node, state, next, isShared(state, command)))
                    .ifPresent(problems::add);
        }
        return new Trial(problems, large);
    }

    /** Counts the branches of the namespace that gains one; 0 if the command adds no branch. */
    private static long branchesOfHolder(
            MetadataState state, MetadataState next, MetadataCommand command) {
        Managed managed =
                command instanceof MetadataCommand.ApplyChangeSet apply
                        ? apply.changes().options().managed()
                        : null;
        if (managed == null || state.branch(managed.branch()) != null) {
            return 0;
        }
        StateEntry.BranchEntry added = next.branch(managed.branch());
        if (added == null) {
            return 0;
        }
        String holder = added.namespace();
        return next.branches().stream().filter(one -> one.namespace().equals(holder)).count();
    }

    private static Problem beyondBranches(NodeInfo node, long count) {
        long heap = node.profile().heapBytes();
        return Problem.of(
                ProblemCode.LIMIT_EXCEEDED,
                "node %s has a heap of %s MiB, which holds the names of %s branches; a reserve is kept for namespaces with few of them"
                        .formatted(node.id(), heap / MIB, heap / HEAP_PER_BRANCH),
                "use the name of an earlier branch, or start the node with "
                        + setting(count * HEAP_PER_BRANCH)
                        + " (HADRON_HEAP)");
    }

    private static Optional<Problem> beyondDocuments(
            NodeInfo node, MetadataView state, MetadataView next, boolean shared) {
        long heap = node.profile().heapBytes();
        long room = heap / DOCUMENT_SHARE;
        Map<String, Long> before = documentsByNamespace(state);
        Map<String, Long> after = documentsByNamespace(next);
        long all = after.values().stream().mapToLong(Long::longValue).sum();
        return after.entrySet().stream()
                .filter(own -> own.getValue() > before.getOrDefault(own.getKey(), 0L))
                .filter(own ->
                        all > room || (shared && !Reserve.allowsWithin(own.getValue(), all, room)))
                .findFirst()
                .map(_ ->
                        Problem.of(
                                ProblemCode.LIMIT_EXCEEDED,
                                "node %s has a heap of %s MiB, of which the stages, types and labels of all documents may take %s MiB%s"
                                        .formatted(
                                                node.id(),
                                                heap / MIB,
                                                room / MIB,
                                                all > room
                                                        ? ""
                                                        : "; the rest is kept for other namespaces"),
                                "delete pipelines or labels, or start the node with "
                                        + setting((all + all / 7) * DOCUMENT_SHARE)
                                        + " (HADRON_HEAP)"));
    }

    private static Map<String, Long> documentsByNamespace(MetadataView view) {
        Map<String, Long> sums = new TreeMap<>();
        for (SchemaObject object : view.objects()) {
            long bytes = documentBytes(object.meta().labels(), object.spec());
            if (bytes > 0) {
                sums.merge(object.ref().namespace(), bytes, Long::sum);
            }
        }
        return sums;
    }

    /** The planner counts the labels of workers' documents. */
    private static long documentBytes(Labels labels, Spec spec) {
        return spec.kind().isWork() ? 0 : DocumentHeap.bytes(labels, spec);
    }

    /**
     * Returns the report with an obstacle for the largest mirrors, as far as the heaps cannot hold
     * their partitions.
     */
    public static MirrorCommand.Report fitted(MetadataView view, MirrorCommand.Report report) {
        List<MirrorCommand.Note> notes = new ArrayList<>(report.notes());
        List<MirrorCommand.Pinned> growing = new ArrayList<>();
        for (MirrorCommand.Note note : notes) {
            StreamInfo stream = view.stream(note.stream());
            if (note instanceof MirrorCommand.Pinned source
                    && stream != null
                    && source.partitions() > stream.spec().partitions()) {
                growing.add(source);
            }
        }
        growing.sort(Comparator.comparingInt(MirrorCommand.Pinned::partitions));
        // Each trial places all partitions, so the steps double.
        for (int step = 1; !growing.isEmpty(); step *= 2) {
            List<Problem> problems =
                    refusals(view, new MirrorCommand.Report(notes, report.timeMs()));
            if (problems.isEmpty()) {
                break;
            }
            for (int i = 0; i < step && !growing.isEmpty(); i++) {
                MirrorCommand.Pinned largest = growing.removeLast();
                notes.set(
                        notes.indexOf(largest),
                        largest.withObstacle(problems.getFirst().message()));
            }
        }
        return new MirrorCommand.Report(notes, report.timeMs());
    }

    private static Problem refusal(NodeInfo node, long added, long heap, long before, long after) {
        long fit = Math.max(0, (heap - before) * added / (after - before));
        return Problem.of(
                ProblemCode.LIMIT_EXCEEDED,
                "node "
                        + node.id()
                        + " has a heap of "
                        + heap / MIB
                        + " MiB, and would need "
                        + (after + MIB - 1) / MIB
                        + " MiB for all its partitions, consumer groups and pipelines",
                "start it with "
                        + setting(after)
                        + " (HADRON_HEAP), or make fewer partitions"
                        + (added > 0
                                ? ": " + fit + " more fit"
                                : ", consumer groups or pipelines"));
    }

    /**
     * A lone team may use the whole heap. So may an administrator, who alone can send the document
     * of a namespace.
     */
    private static boolean isShared(MetadataView view, MetadataCommand command) {
        if (view.featureLevel() < FeatureLevel.TEAMS
                || (command instanceof MetadataCommand.ApplyChangeSet apply
                        && apply.changes().objects().stream()
                                .anyMatch(object -> object.spec() instanceof NamespaceSpec))) {
            return false;
        }
        long created =
                view.namespaces().stream()
                        .map(NamespaceInfo::name)
                        .filter(name ->
                                !name.equals(NamespaceName.SYSTEM)
                                        && !name.equals(NamespaceName.DEFAULT))
                        .count();
        return created > 1
                || (created == 1
                        && view.streams().stream()
                                .anyMatch(stream ->
                                        stream.name().namespace().equals(NamespaceName.DEFAULT)));
    }

    private static Problem beyondShare(NodeInfo node, NamespaceName namespace, long needed) {
        return Problem.of(
                ProblemCode.LIMIT_EXCEEDED,
                "the partitions, consumer groups and pipelines of the namespace "
                        + namespace
                        + " would exceed its fair share of the heap of node "
                        + node.id(),
                "make fewer of them, or start the node with "
                        + setting(needed + needed / 7)
                        + " (HADRON_HEAP)");
    }
}
