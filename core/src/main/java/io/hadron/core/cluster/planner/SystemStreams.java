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
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.NodeMode;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.Retention;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Plans the streams of the namespace {@code _hadron}. Their replicas, and those of {@link Owned}
 * streams, follow the cluster's size.
 */
public final class SystemStreams {
    public static final QualifiedName EVENTS = name("events");
    public static final QualifiedName AUDIT = name("audit");
    public static final QualifiedName METRICS = name("metrics");
    static final QualifiedName TRANSACTIONS = name("transactions");
    static final QualifiedName KAFKA_GROUPS = name("kafka-groups");

    /** The streams with records for clients. They are created together. */
    public static final List<QualifiedName> READABLE = List.of(EVENTS, AUDIT, METRICS);

    private SystemStreams() {}

    public static boolean contains(QualifiedName name) {
        return name.namespace().equals(NamespaceName.SYSTEM);
    }

    /** Returns true for a system stream other than the audit, which names people. */
    public static boolean isBookkeeping(QualifiedName name) {
        return List.of(EVENTS, METRICS, TRANSACTIONS, KAFKA_GROUPS).contains(name);
    }

    /** Returns true for a system stream, and for one that a group, connector or job owns. */
    static boolean isOwn(QualifiedName name) {
        return contains(name) || name.name().isOwned();
    }

    /** Returns true if the {@link #READABLE} streams exist. */
    public static boolean exist(MetadataView view) {
        return view.stream(AUDIT) != null;
    }

    /** Returns the change that creates the {@link #READABLE} streams. */
    public static ChangeSet creation(MetadataView view) {
        int replicas = possible(view);
        return creation(
                List.of(
                        stream(EVENTS, 1, replicas, new Retention(Duration.ofDays(30), null)),
                        stream(
                                AUDIT,
                                1,
                                replicas,
                                new Retention(Duration.ofDays(90), DataSize.ofMib(1_024))),
                        stream(
                                METRICS,
                                1,
                                replicas,
                                new Retention(Duration.ofDays(1), DataSize.ofMib(256)))),
                view.schemaVersion());
    }

    /**
     * Returns the change that adapts the replicas to the cluster, or null if they fit. The number
     * falls only when nodes are removed: a node that is down, cordoned or drained may return.
     *
     * @param goal the cluster's default, which counts if it is above three
     */
    public static @Nullable ChangeSet adaptation(MetadataView view, int goal) {
        int possible = Math.max(possible(view), Math.min(Placement.usable(view), goal));
        return resized(view, now -> Math.max(possible, Math.min(now, view.nodes().size())));
    }

    /** Returns the change that fits the replicas to one node fewer, or null if they fit. */
    public static @Nullable ChangeSet beforeRemoval(MetadataView view) {
        return resized(view, now -> Math.clamp(view.nodes().size() - 1, 1, now));
    }

    /**
     * Returns true if a running, drained node holds replicas only of system, owned and growing
     * streams.
     */
    public static boolean aloneKeep(MetadataView view, NodeId id) {
        NodeInfo node = view.node(id);
        if (node == null || !node.isUp() || node.mode() != NodeMode.DRAINING) {
            return false;
        }
        Set<ObjectId> own = new TreeSet<>(all(view).stream().map(StreamInfo::id).toList());
        view.streams().stream()
                .filter(stream -> stream.spec().grows())
                .forEach(stream -> own.add(stream.id()));
        List<ControlGroup> held =
                view.controlGroupsOn(id).stream().filter(group -> group.isHeldBy(id)).toList();
        return !held.isEmpty() && held.stream().allMatch(group -> own.contains(group.stream()));
    }

    private static @Nullable ChangeSet resized(MetadataView view, IntUnaryOperator wanted) {
        List<DesiredObject> changed = new ArrayList<>();
        for (StreamInfo stream : all(view)) {
            StreamSpec now = stream.spec();
            int replicas = wanted.applyAsInt(now.replicas());
            if (replicas != now.replicas() && changed.size() < ChangeSet.MAX_OBJECTS) {
                var wish = now.withReplicas(replicas);
                changed.add(
                        new DesiredObject(
                                stream.name(), stream.meta().labels(), wish, Origin.NONE));
            }
        }
        // A branch may have set the retention. Its next deployment owns the stream again.
        return changed.isEmpty()
                ? null
                : ChangeSet.apply("", changed, at(view.schemaVersion()).takingOver());
    }

    private static List<StreamInfo> all(MetadataView view) {
        List<StreamInfo> found = new ArrayList<>();
        for (QualifiedName name : List.of(TRANSACTIONS, KAFKA_GROUPS, EVENTS, AUDIT, METRICS)) {
            StreamInfo stream = view.stream(name);
            if (stream != null) {
                found.add(stream);
            }
        }
        view.streams().stream()
                .filter(stream -> stream.name().name().isOwned())
                .forEach(found::add);
        return found;
    }

    /** The replicas of a new stream that follows the size of the cluster. */
    public static int possible(MetadataView view) {
        return StreamDefaults.USUAL.replicasIn(view);
    }

    static DesiredObject stream(
            QualifiedName name, int partitions, int replicas, Retention retention) {
        var wish =
                new StreamSpec(
                        StreamType.STANDARD,
                        partitions,
                        replicas,
                        retention,
                        StreamSpec.DEFAULT_MAX_RECORD_SIZE);
        return new DesiredObject(name, Labels.NONE, wish, Origin.NONE);
    }

    static ChangeSet creation(List<DesiredObject> streams, long schemaVersion) {
        List<DesiredObject> objects = new ArrayList<>(streams);
        objects.addFirst(
                new DesiredObject(
                        NamespaceName.SYSTEM.value(),
                        Labels.NONE,
                        NamespaceSpec.UNLIMITED,
                        Origin.NONE));
        return ChangeSet.apply("", objects, at(schemaVersion));
    }

    private static ChangeSet.Options at(long schemaVersion) {
        return new ChangeSet.Options(null, false, new TreeSet<>(), schemaVersion);
    }

    private static QualifiedName name(String name) {
        return new QualifiedName(NamespaceName.SYSTEM, new ObjectName(name));
    }
}
