package io.hadron.server.api.schema;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange.ChangeAction;
import io.hadron.core.cluster.planner.Plan;
import io.hadron.core.cluster.planner.PlannedChange;
import io.hadron.core.cluster.planner.Target;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.core.model.StreamSpec;
import io.hadron.server.api.group.BacklogCollector;
import io.hadron.server.api.group.StoredRecords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a new pipeline without {@code start} unless its input is known to be empty. Only the
 * author knows whether the stored records are open work or done. On virtual threads.
 */
public final class PipelineStartCheck {
    private PipelineStartCheck() {}

    public static List<Problem> problems(MetadataView view, Plan plan, BacklogCollector nodes)
            throws InterruptedException {
        Map<ObjectRef, PlannedChange> planned = new TreeMap<>();
        plan.changes().forEach(change -> planned.put(change.ref(), change));
        List<Problem> problems = new ArrayList<>();
        Map<PlannedChange, StreamInfo> doubtful = new LinkedHashMap<>();
        for (PlannedChange pipeline : plan.changes()) {
            ObjectRef input = inputWithoutStart(pipeline);
            if (input == null) {
                continue;
            }
            PlannedChange change = planned.get(input);
            StreamInfo kept =
                    change != null && isNew(change) ? null : view.stream(input.qualified());
            if ((change != null && change.spec() instanceof StreamSpec next && next.isMirror())
                    || (kept != null && kept.spec().isMirror())) {
                problems.add(
                        refusal(pipeline, input, "is a mirror, and gets its source's records"));
            } else if (kept != null) {
                doubtful.put(pipeline, kept);
            }
        }
        StoredRecords records = StoredRecords.ask(nodes, view, doubtful.values());
        doubtful.forEach((pipeline, input) -> {
            if (records.areIn(input)) {
                problems.add(refusal(pipeline, input.ref(), "has records"));
            } else if (!records.areKnown(input)) {
                problems.add(
                        refusal(
                                pipeline,
                                input.ref(),
                                "may have records (not all partitions answer)"));
            }
        });
        return problems;
    }

    /** A following or restored pipeline gets the position of its original. */
    private static @Nullable ObjectRef inputWithoutStart(PlannedChange change) {
        return isNew(change)
                        && change.target() instanceof Target(var labels, PipelineSpec spec)
                        && spec.choices().omitsStart()
                        && !spec.follows()
                        && !labels.values().containsKey(MirrorSpec.Restored.LABEL)
                ? ObjectRef.stream(change.ref().qualified().sibling(spec.input()))
                : null;
    }

    private static boolean isNew(PlannedChange change) {
        return change.action() == ChangeAction.CREATE || change.action() == ChangeAction.REPLACE;
    }

    private static Problem refusal(PlannedChange pipeline, ObjectRef input, String fact) {
        return new Problem(
                ProblemCode.MISSING_FIELD,
                pipeline.origin().of("spec.input"),
                pipeline.ref() + ": spec.start is missing, and its input " + input + " " + fact,
                "write 'start: first' to handle the stored records, or 'start: latest' to skip them");
    }
}
