package io.hadron.operations.link;

import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.planner.MirrorRules;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.machine.Digest;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.MirrorState;
import io.hadron.core.model.Owned;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.RedriveMarks;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.Spec;
import io.hadron.core.model.WorkSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the followers whose originals the source does not show, and tells which of these originals
 * were deleted. A promotion would start such a follower beside its successor.
 */
public final class OrphanedFollowers {
    private final MetadataView view;
    private final List<String> roles;
    private final MirrorDocuments documents;
    private final Map<ObjectRef, Long> sourceIds = new HashMap<>();
    private final Map<QualifiedName, List<SchemaObject>> followersOf = new HashMap<>();

    OrphanedFollowers(MetadataView view, LinkCalls.Survey source, MirrorDocuments documents) {
        this.view = view;
        this.roles = source.roles();
        this.documents = documents;
        for (ObjectInfo object : source.objects()) {
            sourceIds.put(object.ref(), object.id());
        }
        for (SchemaObject object : view.objects()) {
            var ref = object.ref();
            // The source creates the groups of a redrive at their first use.
            if (object.spec().follows()
                    && !Owned.isOwned(ref.name())
                    && !RedriveMarks.isName(ref.name())) {
                for (String stream : streams(object.spec(), ref.namespace())) {
                    followersOf
                            .computeIfAbsent(
                                    QualifiedName.of(ref.namespace(), stream),
                                    _ -> new ArrayList<>())
                            .add(object);
                }
            }
        }
    }

    private List<String> streams(Spec follower, String namespace) {
        return switch (follower) {
            case GroupSpec group -> List.of(group.stream().value());
            case PipelineSpec pipeline -> List.of(pipeline.input().value());
            case ScheduleSpec schedule -> List.of(schedule.stream().value());
            case WorkSpec connector -> {
                String handled = connector.pipeline();
                SchemaObject.PipelineInfo owner =
                        handled == null
                                ? null
                                : view.pipeline(QualifiedName.of(namespace, handled));
                yield owner == null ? connector.streams() : streams(owner.spec(), namespace);
            }
            case Spec _ -> List.of();
        };
    }

    /** Returns the followers of a mirror that have no namesake on the source's stream. */
    List<SchemaObject> of(QualifiedName mirror, QualifiedName source) {
        Set<Long> shown = shown(source);
        return followersOf.getOrDefault(mirror, List.of()).stream()
                .filter(follower -> !shown.contains(digest(follower)))
                .toList();
    }

    /** Returns the next {@link MirrorState#originals}. A name stays as long as its follower. */
    public List<Long> originals(StreamInfo mirror) {
        if (!getsFollowers(mirror)) {
            return List.of();
        }
        Set<Long> all = shown(mirror.name());
        vanished(mirror).forEach(follower -> all.add(digest(follower)));
        return List.copyOf(all);
    }

    /**
     * Returns the followers whose originals were deleted. A withdrawn right must not count, and
     * neither must the loss of the whole stream, after which the mirror is needed most.
     */
    public Stream<SchemaObject> deletedAtSource(StreamInfo mirror) {
        MirrorState.Pin pin = mirror.copy().pin();
        Long listed = sourceIds.get(MissingFollowers.ref(mirror.name()));
        if (!getsFollowers(mirror)
                || pin == null
                || listed == null
                || listed.longValue() != pin.stream()
                || SourceDifferences.isHidden(roles, mirror.name().namespace().value())) {
            return Stream.empty();
        }
        return vanished(mirror).filter(follower -> !isMovedConnector(follower));
    }

    /** A connector keeps the settings of its region, so the link does not replace it. */
    private boolean isMovedConnector(SchemaObject follower) {
        var ref = follower.ref();
        return ref.kind() == Kind.CONNECTOR
                && sourceIds.containsKey(new ObjectRef("Connector", ref.namespace(), ref.name()));
    }

    /**
     * Returns the deletion of all these followers, or else of one that can go alone; null if none
     * can. The planner keeps a follower that a branch manages, or that another object needs.
     */
    public @Nullable ApplyChangeSet deletion(List<SchemaObject> followers, long timeMs) {
        return Stream.concat(Stream.of(followers), followers.stream().map(one -> List.of(one)))
                .filter(some -> !some.isEmpty())
                .map(this::changeSet)
                .filter(changes -> Planner.plan(view, changes).isApplicable())
                .findFirst()
                .map(changes -> ApplyChangeSet.of(changes, timeMs))
                .orElse(null);
    }

    /** The schema version spares a follower that has been promoted meanwhile. */
    private ChangeSet changeSet(List<SchemaObject> followers) {
        var refs = followers.stream().map(SchemaObject::ref).toList();
        return ChangeSet.deletion(
                "",
                refs,
                new ChangeSet.Options(null, false, new TreeSet<>(refs), view.schemaVersion()));
    }

    private boolean getsFollowers(StreamInfo mirror) {
        return MirrorRules.followsAll(view.featureLevel(), mirror)
                && mirror.spec().mirror() instanceof MirrorSpec.Linked source
                && source.stream().equals(mirror.name());
    }

    private Stream<SchemaObject> vanished(StreamInfo mirror) {
        return of(mirror.name(), mirror.name()).stream()
                .filter(follower -> mirror.copy().originals().contains(digest(follower)));
    }

    private Set<Long> shown(QualifiedName source) {
        return documents.users(MissingFollowers.ref(source)).stream()
                .map(user -> digest(user.kind(), user.name()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static long digest(SchemaObject follower) {
        return digest(follower.ref().kind().text(), follower.ref().name());
    }

    private static long digest(String kind, String name) {
        return Digest.of(kind + "/" + name);
    }
}
