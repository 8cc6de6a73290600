package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SpecReference;
import io.hadron.core.model.WorkSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks references between objects, and limits, in the state after the change set. */
final class Relations {
    /** The most partitions of all streams together. */
    static final int MAX_PARTITIONS = 100_000;

    static final int MAX_NAMESPACES = 10_000;

    /** The most consumer groups of one stream. */
    static final int MAX_GROUPS_PER_STREAM = 1_000;

    private final MetadataView state;
    private final List<Problem> problems;
    private final SortedMap<ObjectRef, PlannedChange> planned = new TreeMap<>();
    private final PlannedState after;
    private @Nullable SortedMap<NamespaceName, ObjectRef> leftInNamespace;
    private @Nullable SortedMap<ObjectRef, ObjectRef> streamUsers;

    Relations(
            MetadataView state,
            List<PlannedChange> changes,
            Collection<ObjectRef> assumed,
            List<Problem> problems) {
        this.state = state;
        this.problems = problems;
        changes.forEach(change -> planned.put(change.ref(), change));
        this.after = new PlannedState(state, planned, new TreeSet<>(assumed), problems);
    }

    void check() {
        for (PlannedChange change : planned.values()) {
            if (change.action() == ChangeAction.DELETE) {
                checkDeleted(change.ref());
            } else if (change.ref().kind().inNamespace()) {
                checkKept(change);
            }
        }
        new PipelineRelations(after).check();
        new AccessRelations(after).check();
        new WorkRelations(after).check();
        new MirrorRelations(after).check();
        new ScheduleRelations(after).check();
        LetterStreams.check(after);
        new CompactedUses(state, planned, problems).check();
        new WorkLimits(state, problems).check(planned.values());
        problems.addAll(new PartitionQuotas(state, planned.values()).problems());
        checkTotals();
    }

    private void checkKept(PlannedChange change) {
        NamespaceName namespace = change.ref().namespaceName();
        if (!after.exists(ObjectRef.namespace(namespace))) {
            problems.add(
                    new Problem(
                            ProblemCode.UNKNOWN_NAMESPACE,
                            change.place(),
                            change.ref() + ": the namespace " + namespace + " does not exist",
                            "add a document: {kind: Namespace, metadata: {name: "
                                    + namespace
                                    + "}}"));
        }
        if (change.spec() instanceof GroupSpec) {
            for (SpecReference stream : change.references()) {
                var _ = after.checkExists(change.ref(), stream);
                // Two dead letters may have the same id, or none.
                after.checkWritable(change.ref(), stream, "cannot take dead letters");
            }
        } else if (change.action() == ChangeAction.REPLACE && change.ref().kind() == Kind.STREAM) {
            checkReplacedStreamUnused(change);
        }
    }

    private void checkReplacedStreamUnused(PlannedChange stream) {
        ObjectName name = stream.ref().qualified().name();
        for (GroupInfo group : state.groups()) {
            boolean uses =
                    group.name().namespace().equals(stream.ref().namespaceName())
                            && (name.equals(group.spec().stream())
                                    || name.equals(group.spec().deadLetter()));
            if (uses && after.exists(group.ref()) && !followsAnew(group)) {
                after.refuseRemoval(
                        stream.ref(),
                        stream.place(),
                        Owned.ownerOrSelf(group.ref()) + " needs it",
                        "delete the "
                                + Owned.ownerOrSelf(group.ref())
                                        .kind()
                                        .text()
                                        .toLowerCase(Locale.ROOT)
                                + " first, or give the new stream another name");
                return;
            }
        }
    }

    private boolean followsAnew(GroupInfo group) {
        PlannedChange change = planned.get(Owned.ownerOrSelf(group.ref()));
        return change != null && change.followsAnew();
    }

    private void checkDeleted(ObjectRef ref) {
        if (ref.kind() == Kind.NAMESPACE) {
            checkNamespaceEmpty(ref);
        } else if (ref.kind() == Kind.STREAM) {
            checkStreamUnused(ref);
        }
    }

    private void checkNamespaceEmpty(ObjectRef ref) {
        NamespaceName name = ref.namespaceName();
        ObjectRef left = leftIn().get(name);
        if (left != null) {
            inUse(ref, "it still contains " + left);
        }
    }

    private void checkStreamUnused(ObjectRef ref) {
        // Consumer groups in the change set are left out: their own check reports the missing
        // stream.
        ObjectRef user = untouchedUsers().get(ref);
        if (user != null) {
            inUse(ref, user + " needs it");
        }
    }

    /** For each namespace, one object that remains in it after the change set. */
    private SortedMap<NamespaceName, ObjectRef> leftIn() {
        if (leftInNamespace == null) {
            SortedMap<NamespaceName, ObjectRef> left = new TreeMap<>();
            state.objects().stream()
                    .map(SchemaObject::ref)
                    .filter(ref -> ref.kind().inNamespace() && !Owned.isOwned(ref.name()))
                    .filter(after::exists)
                    .sorted(Comparator.comparing(ref -> ref.kind().isWork()))
                    .forEachOrdered(ref -> left.putIfAbsent(ref.namespaceName(), ref));
            leftInNamespace = left;
        }
        return leftInNamespace;
    }

    /** For each stream, one consumer group that needs it and is not in the change set. */
    private SortedMap<ObjectRef, ObjectRef> untouchedUsers() {
        if (streamUsers == null) {
            SortedMap<ObjectRef, ObjectRef> users = new TreeMap<>();
            for (GroupInfo group : state.groups()) {
                if (!planned.containsKey(group.ref()) && !group.name().name().isOwned()) {
                    for (SpecReference stream : group.spec().references(group.ref())) {
                        users.putIfAbsent(stream.target(), group.ref());
                    }
                }
            }
            streamUsers = users;
        }
        return streamUsers;
    }

    private void checkTotals() {
        long partitions = state.partitionCount();
        long namespaces = state.namespaces().size();
        SortedMap<QualifiedName, Integer> newGroups = new TreeMap<>();
        for (PlannedChange change : planned.values()) {
            partitions += PartitionQuotas.added(state, change);
            namespaces += added(change, Kind.NAMESPACE);
            String input = change.spec() instanceof WorkSpec work ? work.input() : null;
            if (input != null
                    && (change.action() == ChangeAction.CREATE
                            || change.action() == ChangeAction.REPLACE)) {
                newGroups.merge(QualifiedName.of(change.ref().namespace(), input), 1, Integer::sum);
            }
            if (change.spec() instanceof GroupSpec spec
                    && change.action() != ChangeAction.CHANGE
                    && change.action() != ChangeAction.NONE) {
                newGroups.merge(change.ref().qualified().sibling(spec.stream()), 1, Integer::sum);
            }
        }
        if (NamespaceShares.areUsed(state)) {
            new NamespaceShares(state, planned.values(), problems).check();
        } else {
            checkLimit("partitions in the cluster", partitions, MAX_PARTITIONS);
        }
        checkLimit("namespaces", namespaces, MAX_NAMESPACES);
        newGroups.forEach(this::checkGroups);
    }

    private void checkGroups(QualifiedName name, int added) {
        StreamInfo stream = state.stream(name);
        int now = stream == null ? 0 : state.groupsOf(stream.id()).size();
        checkLimit("consumer groups on " + name, now + (long) added, MAX_GROUPS_PER_STREAM);
    }

    static int added(PlannedChange change, Kind kind) {
        if (change.ref().kind() != kind) {
            return 0;
        }
        return switch (change.action()) {
            case CREATE -> 1;
            case DELETE -> -1;
            case CHANGE, REPLACE, NONE -> 0;
        };
    }

    private void checkLimit(String what, long count, long limit) {
        after.checkLimit(
                Place.NONE,
                count,
                what,
                limit,
                "delete objects that are not needed, or use another cluster");
    }

    private void inUse(ObjectRef ref, String why) {
        after.refuseRemoval(
                ref, Place.NONE, why, "delete or change that object too, in the same change set");
    }
}
