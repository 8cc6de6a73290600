package io.hadron.core.cluster.machine;

import io.hadron.core.cluster.MetadataCommand.ApplyChangeSet;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.cluster.planner.PlannedChange;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.state.MetadataEditor;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.cluster.state.StateEntry;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies a change set: plans it on the current state, then applies the whole plan or nothing. */
final class ChangeSetApplier {
    private final MetadataState state;
    private final MetadataEditor editor;

    ChangeSetApplier(MetadataState state, MetadataEditor editor) {
        this.state = state;
        this.editor = editor;
    }

    MetadataOutcome apply(ApplyChangeSet command) {
        ChangeSet changes = command.changes();
        CompletedRequest done = state.request(changes.requestId());
        if (done != null) {
            return repeat(done, command.fingerprint());
        }
        if (state.nodes().isEmpty()) {
            return rejected(
                    ProblemCode.TOO_FEW_NODES,
                    "no node has registered yet",
                    "wait until the node is ready");
        }
        Plan plan = Planner.plan(state, changes);
        if (!plan.isApplicable()) {
            return new MetadataOutcome.Rejected(plan.problems());
        }
        List<AppliedChange> applied = execute(plan, command);
        finish(command, applied);
        return new MetadataOutcome.ChangeSetApplied(editor.version(), applied, false);
    }

    private static MetadataOutcome repeat(CompletedRequest done, long fingerprint) {
        return done.fingerprint() == fingerprint
                ? new MetadataOutcome.ChangeSetApplied(done.version(), done.changes(), true)
                : rejected(
                        ProblemCode.REQUEST_ID_REUSED,
                        "request id " + done.requestId() + " was used for another change set",
                        "use a new request id for every change set");
    }

    private List<AppliedChange> execute(Plan plan, ApplyChangeSet command) {
        ObjectApplier applier =
                new ObjectApplier(state, editor, command.changes().options(), command.timeMs());
        SortedMap<ObjectRef, AppliedChange> applied = new TreeMap<>();
        // Delete consumer groups before their streams, and create them after.
        plan.changes().stream()
                .filter(change -> change.action() == ChangeAction.DELETE || change.followsAnew())
                .sorted(Comparator.comparing(PlannedChange::ref).reversed())
                .forEach(change -> applied.put(change.ref(), applier.delete(change.ref())));
        plan.changes().stream()
                .filter(change -> change.action() != ChangeAction.DELETE)
                .sorted(Comparator.comparing(PlannedChange::ref))
                .forEach(change -> applied.put(change.ref(), applier.upsert(change)));
        applier.finish();
        if (plan.changes().stream().anyMatch(this::beginsCompaction)) {
            var _ = new KeyOrderApplier(editor, command.timeMs()).apply();
        }
        List<AppliedChange> inOrder = new ArrayList<>();
        for (PlannedChange change : plan.changes()) {
            AppliedChange result = applied.get(change.ref());
            if (result != null) {
                inOrder.add(result);
            }
        }
        return inOrder;
    }

    private boolean beginsCompaction(PlannedChange change) {
        return change.spec() instanceof StreamSpec next
                && next.retention().compact()
                && state.object(change.ref()) instanceof StreamInfo now
                && !now.spec().retention().compact();
    }

    private void finish(ApplyChangeSet command, List<AppliedChange> applied) {
        boolean changed = applied.stream().anyMatch(change -> change.action() != ChangeAction.NONE);
        if (changed) {
            editor.put(editor.counters().withSchemaVersion(editor.version()));
        }
        Managed managed = command.changes().options().managed();
        if (managed != null && state.branchRevision(managed.branch()) < managed.revision()) {
            editor.put(new StateEntry.BranchEntry(managed, holder(managed, applied)));
        }
        String requestId = command.changes().requestId();
        if (!requestId.isEmpty() || (changed && state.featureLevel() >= FeatureLevel.ACCESS)) {
            new RequestMemory(state, editor)
                    .remember(requestId, command.fingerprint(), applied, command.timeMs());
        }
    }

    /** A branch counts for the namespace of its first object, which the sender had to own. */
    private String holder(Managed managed, List<AppliedChange> applied) {
        StateEntry.BranchEntry known = state.branch(managed.branch());
        if (known != null) {
            return known.namespace();
        }
        if (applied.isEmpty() || state.featureLevel() < FeatureLevel.SAFE_DEFAULTS) {
            return "";
        }
        ObjectRef first = applied.getFirst().ref();
        return first.kind().inNamespace() ? first.namespace() : NamespaceName.SYSTEM.value();
    }

    private static MetadataOutcome rejected(ProblemCode code, String message, String advice) {
        return new MetadataOutcome.Rejected(List.of(Problem.of(code, message, advice)));
    }
}
