package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.OwnLetters;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.SchemaObject.WorkInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.WorkSpec;
import io.hadron.core.text.Plural;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the partitions of each namespace against its quota. Only growth is refused, so a quota may
 * be set below the present number.
 */
final class PartitionQuotas {
    private final MetadataView state;
    private final Collection<PlannedChange> changes;
    private final SortedMap<NamespaceName, Integer> quotas = new TreeMap<>();
    private final SortedMap<NamespaceName, Long> present = new TreeMap<>();
    private final SortedMap<NamespaceName, Long> growth = new TreeMap<>();
    private final Set<NamespaceName> stated = new TreeSet<>();

    PartitionQuotas(MetadataView state, Collection<PlannedChange> changes) {
        this.state = state;
        this.changes = changes;
        state.namespaces()
                .forEach(namespace -> setQuota(namespace.name(), namespace.maxPartitions()));
        for (PlannedChange change : changes) {
            if (change.spec() instanceof NamespaceSpec wanted) {
                setQuota(change.ref().namespaceName(), wanted.maxPartitions());
                stated.add(change.ref().namespaceName());
            } else if (change.ref().kind().inNamespace() && counts(change.ref())) {
                growth.merge(change.ref().namespaceName(), added(state, change), Long::sum);
            }
        }
        if (!quotas.isEmpty()) {
            for (StreamInfo stream : state.streams()) {
                if (!counts(stream.ref())) {
                    continue;
                }
                present.merge(
                        stream.name().namespace(), (long) stream.spec().partitions(), Long::sum);
            }
        }
    }

    /** In a full namespace, workers must still start, and groups must still keep their letters. */
    private static boolean counts(ObjectRef ref) {
        return !Owned.SHARED.contains(ref.name()) && !OwnLetters.isName(ref.name());
    }

    /** Returns one problem for each namespace that grows beyond its quota. */
    List<Problem> problems() {
        SortedMap<NamespaceName, Problem> problems = new TreeMap<>();
        for (PlannedChange change : changes) {
            if (added(state, change) <= 0 || isRestored(change)) {
                continue;
            }
            NamespaceName namespace = change.ref().namespaceName();
            String excess = excess(namespace);
            if (excess != null && growth.getOrDefault(namespace, 0L) > 0) {
                problems.putIfAbsent(
                        namespace,
                        new Problem(
                                ProblemCode.LIMIT_EXCEEDED,
                                change.origin().of("spec.partitions"),
                                change.ref() + ": " + excess,
                                (change.ref().kind().isWork()
                                                ? "connectors, jobs and plugins own partitions too: delete one"
                                                : "use fewer partitions, delete a stream")
                                        + ", or have spec.quota.partitions of the namespace raised"));
            }
        }
        return List.copyOf(problems.values());
    }

    /**
     * A restore that brings its namespace's document may exceed the quota, as the saved cluster
     * did. Only admins can send either.
     */
    private boolean isRestored(PlannedChange change) {
        return state.featureLevel() >= FeatureLevel.SURVIVAL
                && stated.contains(change.ref().namespaceName())
                && restores(change);
    }

    static boolean restores(PlannedChange change) {
        return (change.spec() instanceof StreamSpec stream
                        && stream.mirror() instanceof MirrorSpec.Restored)
                || (change.spec() instanceof WorkSpec work && work.restore() != null);
    }

    /** Describes how a namespace exceeds its quota after the changes; null if it does not. */
    @Nullable String excess(NamespaceName namespace) {
        return excess(namespace, 0);
    }

    /** The same with further partitions. */
    @Nullable String excess(NamespaceName namespace, int more) {
        Integer quota = quotas.get(namespace);
        long after =
                present.getOrDefault(namespace, 0L) + growth.getOrDefault(namespace, 0L) + more;
        return quota == null || after <= quota
                ? null
                : "the namespace "
                        + namespace
                        + " would have "
                        + Plural.of(after, "partition")
                        + ", and its quota is "
                        + quota;
    }

    /** The partitions that a change adds; negative if it removes some. */
    static long added(MetadataView state, PlannedChange change) {
        if (change.ref().kind().isWork()) {
            return (change.spec() instanceof WorkSpec next ? OwnedObjects.partitions(next) : 0)
                    - (state.object(change.ref()) instanceof WorkInfo now
                            ? OwnedObjects.partitions(now.spec())
                            : 0);
        }
        // Workers must be able to start in a full namespace.
        if (change.ref().kind() != Kind.STREAM || Owned.SHARED.contains(change.ref().name())) {
            return 0;
        }
        StreamInfo now = state.stream(change.ref().qualified());
        long before = now == null ? 0 : now.spec().partitions();
        long after = change.spec() instanceof StreamSpec t ? t.partitions() : 0;
        return after - before;
    }

    private void setQuota(NamespaceName namespace, @Nullable Integer quota) {
        if (quota == null) {
            quotas.remove(namespace);
        } else {
            quotas.put(namespace, quota);
        }
    }
}
