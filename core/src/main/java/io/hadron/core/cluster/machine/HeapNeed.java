package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.MirrorCommand;
import io.hadron.core.cluster.placement.ReplicaCost;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.Reserve;
import io.hadron.core.model.SchemaObject.NamespaceInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Computes the heap that nodes need for their partitions, and refuses change sets for which a node
 * has too little. The check comes before the command is sent: the machine itself must not refuse
 * what older nodes accept.
 */
public final class HeapNeed {
    private static final long MIB = 1L << 20;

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
        if (!(view instanceof MetadataState state)) {
            return List.of();
        }
        MetadataState next = MetadataMachine.apply(state, state.version() + 1, command).state();
        List<Problem> problems = new ArrayList<>();
        ReplicaCost present = ReplicaCost.planned(state);
        ReplicaCost planned = ReplicaCost.planned(next);
        for (NodeInfo node : next.nodes()) {
            long heap = node.profile().heapBytes();
            long before = present.of(node.id());
            long after = planned.of(node.id());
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
        return problems;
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
                        + " MiB for all its partitions and consumer groups",
                "start it with "
                        + setting(after)
                        + " (HADRON_HEAP), or make fewer partitions"
                        + (added > 0 ? ": " + fit + " more fit" : " or consumer groups"));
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
                "the partitions and consumer groups of the namespace "
                        + namespace
                        + " would exceed its fair share of the heap of node "
                        + node.id(),
                "make fewer partitions or consumer groups, or start the node with "
                        + setting(needed + needed / 7)
                        + " (HADRON_HEAP)");
    }
}
