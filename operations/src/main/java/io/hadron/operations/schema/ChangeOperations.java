package io.hadron.operations.schema;

import io.hadron.client.Problem;
import io.hadron.client.admin.ChangeResult;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Problems;
import io.hadron.operations.Report;
import io.hadron.operations.Suggestions;
import io.hadron.proto.FailureCause;
import java.util.ArrayList;
import java.util.List;

/** Creates, changes and deletes objects. All answers have one form. */
public final class ChangeOperations {

    private ChangeOperations() {}

    /**
     * Returns the changes that {@link #apply} would make. With problems, the report fails as apply
     * would.
     */
    public static Report<ChangeReport> plan(
            Call call, ChangeSet changes, LeftoverPolicy leftovers) {
        GroupStarts.check(call, changes);
        return planned(call.admin().plan(changes, leftovers));
    }

    public static Report<ChangeReport> apply(
            Call call, ChangeSet changes, LeftoverPolicy leftovers) {
        GroupStarts.check(call, changes);
        return Report.of(ChangeReport.of(call.admin().apply(changes, leftovers)));
    }

    /** Reads the flags that decide on the objects of a branch which its files lack. */
    public static LeftoverPolicy leftovers(String branch, boolean prune, boolean keep) {
        if ((prune || keep) && (branch.isEmpty() || prune == keep)) {
            throw OperationFailure.usage(
                    "--prune and --keep need --branch, and exclude each other",
                    "name the branch, and give one of the two");
        }
        return prune ? LeftoverPolicy.PRUNE : keep ? LeftoverPolicy.KEEP : LeftoverPolicy.REFUSE;
    }

    /** Deletes all the objects, or none. */
    public static Report<ChangeReport> delete(
            Call call,
            List<ObjectRef> refs,
            boolean allowDataLoss,
            boolean takeOver,
            boolean ignoreMissing) {
        List<ObjectRef> present = new ArrayList<>();
        for (ObjectRef ref : refs) {
            if (!call.admin().get(ref.kind(), ref.namespace(), ref.name()).isEmpty()) {
                present.add(ref);
            } else if (!ignoreMissing) {
                OperationFailure missing = Suggestions.missing(call, ref);
                throw new OperationFailure(
                        missing.kind(), missing.text() + "; nothing was deleted", missing.advice());
            }
        }
        ChangeResult result =
                present.isEmpty()
                        ? new ChangeResult(List.of(), List.of(), true, 0)
                        : call.admin().delete(present, allowDataLoss, takeOver);
        return Report.of(ChangeReport.of(result));
    }

    /** Creates a stream. An existing stream is never changed. */
    public static Report<ChangeReport> createStream(Call call, NewStream stream, boolean dryRun) {
        ObjectRef ref = stream.ref();
        ChangeSet changes = ChangeSet.generated(stream.document());
        ChangeResult plan = call.admin().plan(changes);
        boolean same =
                plan.problems().isEmpty()
                        && plan.changes().stream()
                                .allMatch(change -> change.action().equals("none"));
        if (!same && !call.admin().get("Stream", ref.namespace(), ref.name()).isEmpty()) {
            throw new OperationFailure(
                            FailureKind.CONFLICT,
                            ref + " exists with other settings",
                            "hadron get "
                                    + ref
                                    + " -o yaml > FILE, edit the file, then hadron apply FILE")
                    .because(FailureCause.STREAM_DIFFERS, ref.toString());
        }
        return dryRun ? planned(plan) : Report.of(ChangeReport.of(call.admin().apply(changes)));
    }

    private static Report<ChangeReport> planned(ChangeResult plan) {
        List<Problem> problems = plan.problems();
        if (problems.isEmpty()) {
            return Report.of(ChangeReport.of(plan));
        }
        return Report.of(ChangeReport.of(plan), problems.stream().map(Problems::line).toList())
                .withFailure(
                        new OperationFailure(
                                FailureKind.of(problems),
                                Problems.count(problems) + ": apply would refuse this",
                                "correct the problems above, then try again"));
    }
}
