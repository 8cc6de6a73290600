package io.hadron.core.cluster.planner;

import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Problem;
import java.util.List;
import java.util.SortedSet;

/**
 * The changes that a change set would make.
 *
 * @param baseSchemaVersion the schema version of the plan; with this version in the change set,
 *     exactly this plan is applied or nothing
 * @param changes in the order of the change set
 * @param problems the reasons why the change set cannot be applied; empty if it can
 * @param allowDataLoss the objects that may lose data
 */
public record Plan(
        long baseSchemaVersion,
        List<PlannedChange> changes,
        List<Problem> problems,
        SortedSet<ObjectRef> allowDataLoss) {
    public Plan {
        changes = List.copyOf(changes);
        problems = List.copyOf(problems);
    }

    public boolean isApplicable() {
        return problems.isEmpty();
    }
}
