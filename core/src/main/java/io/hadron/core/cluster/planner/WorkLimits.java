package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.placement.Drains;
import io.hadron.core.cluster.placement.Placement;
import io.hadron.core.cluster.quorum.GroupPair;
import io.hadron.core.cluster.state.AccessLimits;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.WorkSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits on connectors, jobs, accounts and plugins. Only growth is refused. The machine decides by
 * them, so a change needs a new feature level.
 */
final class WorkLimits {
    private static final int MAX_OF_KIND = 2_000;
    private static final long DOCUMENT_BYTES = 64 << 10;

    /** Each worker reads all documents of its namespace in one answer. */
    private static final long NAMESPACE_BYTES = 4 << 20;

    static final String DELETE =
            "delete jobs that have ended, or give jobs a shorter keep; list all objects with: hadron get";

    private final MetadataView state;
    private final List<Problem> problems;
    private final Map<String, Long> counts = new TreeMap<>();
    private final Map<String, Long> bytes = new TreeMap<>();
    private long total;

    WorkLimits(MetadataView state, List<Problem> problems) {
        this.state = state;
        this.problems = problems;
    }

    void check(Collection<PlannedChange> planned) {
        List<PlannedChange> changes =
                planned.stream().filter(change -> change.ref().kind().isWork()).toList();
        if (changes.isEmpty()) {
            return;
        }
        state.work().forEach(work -> add(work.ref(), 1, bytes(Target.of(work))));
        changes.forEach(change ->
                add(
                        change.ref(),
                        Relations.added(change, change.ref().kind()),
                        growth(state, change)));
        changes.stream()
                .map(this::problem)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(problems::add);
    }

    private @Nullable Problem problem(PlannedChange change) {
        ObjectRef ref = change.ref();
        if (bytes(change.target()) > DOCUMENT_BYTES) {
            return exceeded(
                    change,
                    "it takes more than " + new DataSize(DOCUMENT_BYTES),
                    "shorten its settings");
        }
        if (growth(state, change) > 0) {
            if (counts.getOrDefault(countKey(ref), 0L) > MAX_OF_KIND) {
                return exceeded(
                        change,
                        "a namespace holds at most " + MAX_OF_KIND + " of this kind",
                        DELETE);
            }
            if (bytes.getOrDefault(ref.namespace(), 0L) > NAMESPACE_BYTES) {
                return exceeded(
                        change,
                        "the workers' documents in its namespace would take more than "
                                + new DataSize(NAMESPACE_BYTES),
                        DELETE);
            }
            if (total > AccessLimits.documentRoom(state) && !NamespaceShares.areUsed(state)) {
                return exceeded(
                        change,
                        "the workers' documents would take more than "
                                + (AccessLimits.documentRoom(state) >> 20)
                                + " MiB of each node's heap",
                        DELETE);
            }
        }
        boolean placed =
                change.action() == ChangeAction.REPLACE || PartitionQuotas.added(state, change) > 0;
        int needed = GroupPair.majority(SystemStreams.possible(state));
        return placed && Placement.usableNow(state) < needed
                ? new Problem(
                        ProblemCode.TOO_FEW_NODES,
                        change.place(),
                        ref
                                + ": its streams need "
                                + needed
                                + " of the nodes, and "
                                + Placement.usableNow(state)
                                + " can take them"
                                + Drains.withheld(state),
                        "bring nodes back, or uncordon some")
                : null;
    }

    private void add(ObjectRef ref, long count, long size) {
        counts.merge(countKey(ref), count, Long::sum);
        bytes.merge(ref.namespace(), size, Long::sum);
        total += size;
    }

    private static String countKey(ObjectRef ref) {
        return ref.kind() + "/" + ref.namespace();
    }

    static long growth(MetadataView state, PlannedChange change) {
        SchemaObject now = state.object(change.ref());
        return bytes(change.target()) - (now == null ? 0 : bytes(Target.of(now)));
    }

    static long bytes(@Nullable Target target) {
        return target instanceof Target(_, WorkSpec work)
                ? AccessLimits.bytes(work) + AccessLimits.bytes(target.labels())
                : 0;
    }

    private static Problem exceeded(PlannedChange change, String message, String advice) {
        return new Problem(
                ProblemCode.LIMIT_EXCEEDED, change.place(), change.ref() + ": " + message, advice);
    }
}
