package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.state.AccessLimits;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamespaceSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.Reserve;
import io.hadron.core.model.ScheduleSpec;
import io.hadron.core.model.SchemaObject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Divides the cluster's limits among namespaces, by the rule of {@link Reserve}. Only growth is
 * refused.
 */
record NamespaceShares(
        MetadataView state, Collection<PlannedChange> changes, List<Problem> problems) {
    private record Limit(long most, String unit, String advice) {}

    static boolean areUsed(MetadataView state) {
        return state.featureLevel() >= FeatureLevel.TEAMS;
    }

    static Map<String, Long> partitions(MetadataView state) {
        return sums(state.streams(), stream -> stream.spec().partitions());
    }

    void check() {
        check(
                new Limit(
                        Relations.MAX_PARTITIONS,
                        "partitions in the cluster",
                        "delete objects that are not needed, or use another cluster"),
                change -> PartitionQuotas.added(state, change),
                () -> partitions(state));
        check(
                new Limit(
                        ScheduleSpec.MAX_SCHEDULES,
                        "schedules",
                        "let pipelines with the same times share a schedule"),
                change -> Relations.added(change, Kind.SCHEDULE),
                () -> sums(state.schedules(), _ -> 1));
        check(
                new Limit(
                        AccessLimits.documentRoom(state),
                        "bytes of workers' documents in each node's heap",
                        WorkLimits.DELETE),
                change -> WorkLimits.growth(state, change),
                () -> sums(state.work(), work -> WorkLimits.bytes(Target.of(work))));
    }

    private void check(
            Limit limit, ToLongFunction<PlannedChange> added, Supplier<Map<String, Long>> present) {
        Map<String, Long> growth = new TreeMap<>();
        changes.forEach(change ->
                growth.merge(change.ref().namespace(), added.applyAsLong(change), Long::sum));
        if (growth.values().stream().noneMatch(more -> more > 0)) {
            return;
        }
        Map<String, Long> after = present.get();
        growth.forEach((namespace, more) -> after.merge(namespace, more, Long::sum));
        long all = after.values().stream().mapToLong(Long::longValue).sum();
        boolean opensReserve =
                all <= Reserve.ceiling(limit.most())
                        && changes.stream().anyMatch(NamespaceShares::needsAdministrator);
        for (var entry : growth.entrySet()) {
            long own = after.getOrDefault(entry.getKey(), 0L);
            if (entry.getValue() > 0
                    && !Reserve.allows(own, all, limit.most())
                    && !(opensReserve && own <= limit.most())) {
                String share =
                        own == all
                                ? ""
                                : "; with "
                                        + own
                                        + " of them, the namespace "
                                        + entry.getKey()
                                        + " would exceed its fair share";
                problems.add(
                        Problem.of(
                                ProblemCode.LIMIT_EXCEEDED,
                                "there would be "
                                        + all
                                        + " "
                                        + limit.unit()
                                        + ", "
                                        + limit.most()
                                        + " are allowed"
                                        + share,
                                limit.advice()));
                return;
            }
        }
    }

    /** A restore brings the namespaces in another order than the one in which they grew. */
    private static boolean needsAdministrator(PlannedChange change) {
        return change.spec() instanceof NamespaceSpec
                || (change.action() == AppliedChange.ChangeAction.CREATE
                        && PartitionQuotas.restores(change));
    }

    private static <T extends SchemaObject> Map<String, Long> sums(
            Collection<T> objects, ToLongFunction<T> amount) {
        Map<String, Long> sums = new TreeMap<>();
        objects.forEach(object ->
                sums.merge(object.ref().namespace(), amount.applyAsLong(object), Long::sum));
        return sums;
    }
}
