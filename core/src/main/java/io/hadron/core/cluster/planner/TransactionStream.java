package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.cluster.placement.Placement;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.Labels;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Plans the system stream whose partitions hold the logs of the transaction controllers. */
public final class TransactionStream {
    public static final QualifiedName NAME =
            new QualifiedName(NamespaceName.SYSTEM, new ObjectName("transactions"));

    /** Spreads evenly over 1, 2, 3, 4 and 6 nodes. */
    private static final int PARTITIONS = 12;

    private static final int REPLICAS = 3;

    /** The state is stored beside the log, so the log only serves replicas that are behind. */
    private static final Retention RETENTION = new Retention(null, DataSize.ofMib(4));

    private TransactionStream() {}

    /** Returns the change that creates the stream. */
    public static ChangeSet creation(MetadataView view) {
        return changes(PARTITIONS, possible(view), view.schemaVersion());
    }

    /**
     * Returns the change that adapts the replicas to the cluster, or null if they fit. The number
     * falls only when nodes are removed: a node that is down, cordoned or drained may return.
     */
    public static @Nullable ChangeSet adaptation(MetadataView view) {
        SchemaObject.StreamInfo stream = view.stream(NAME);
        if (stream == null) {
            return null;
        }
        int now = stream.spec().replicas();
        int wanted = Math.max(possible(view), Math.min(now, view.nodes().size()));
        return wanted == now
                ? null
                : changes(stream.spec().partitions(), wanted, view.schemaVersion());
    }

    /** Whether a running, drained node holds replicas of this stream and of no other. */
    public static boolean aloneKeeps(MetadataView view, NodeId id) {
        SchemaObject.StreamInfo stream = view.stream(NAME);
        NodeInfo node = view.node(id);
        if (stream == null || node == null || !node.isUp() || node.mode() != NodeMode.DRAINING) {
            return false;
        }
        List<ControlGroup> held =
                view.controlGroups().stream().filter(group -> group.isHeldBy(id)).toList();
        return !held.isEmpty()
                && held.stream().allMatch(group -> group.stream().equals(stream.id()));
    }

    /** Returns the change that fits the replicas to one node fewer, or null if they fit. */
    public static @Nullable ChangeSet beforeRemoval(MetadataView view) {
        SchemaObject.StreamInfo stream = view.stream(NAME);
        int left = Math.max(1, view.nodes().size() - 1);
        return stream == null || stream.spec().replicas() <= left
                ? null
                : changes(stream.spec().partitions(), left, view.schemaVersion());
    }

    private static int possible(MetadataView view) {
        return Math.clamp(Placement.usable(view), 1, REPLICAS);
    }

    /**
     * Returns the change that gives the stream this shape, unless the schema has changed since the
     * version.
     */
    public static ChangeSet changes(int partitions, int replicas, long schemaVersion) {
        var wish =
                new DesiredObject.StreamWish(
                        StreamType.STANDARD,
                        partitions,
                        replicas,
                        RETENTION,
                        StreamSpec.DEFAULT_MAX_RECORD_SIZE);
        return ChangeSet.apply(
                "",
                List.of(
                        new DesiredObject.DesiredNamespace(
                                NamespaceName.SYSTEM, Labels.NONE, Origin.NONE),
                        new DesiredObject.DesiredStream(NAME, Labels.NONE, wish, Origin.NONE)),
                new ChangeSet.Options(null, false, new TreeSet<>(), schemaVersion));
    }
}
