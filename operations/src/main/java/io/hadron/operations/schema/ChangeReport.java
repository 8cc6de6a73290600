package io.hadron.operations.schema;

import io.hadron.client.admin.ChangeResult;
import io.hadron.operations.ProblemRow;
import java.util.List;

/**
 * Planned or applied changes of objects.
 *
 * @param applied whether the changes were made; false for a plan
 * @param version the version of the metadata after the request; 0 if there was nothing to delete
 * @param summary the number of objects for each action
 * @param changes one for each object, also for an unchanged one
 * @param problems all problems; with any of them, nothing is applied
 */
public record ChangeReport(
        boolean applied,
        long version,
        Summary summary,
        List<ChangeRow> changes,
        List<ProblemRow> problems) {
    /**
     * The number of objects for each action.
     *
     * @param create new objects
     * @param change objects that are changed in place
     * @param replace objects that are deleted and created again
     * @param delete deleted objects
     * @param none unchanged objects
     */
    public record Summary(long create, long change, long replace, long delete, long none) {}

    static ChangeReport of(ChangeResult result) {
        Summary summary =
                new Summary(
                        count(result, "create"),
                        count(result, "change"),
                        count(result, "replace"),
                        count(result, "delete"),
                        count(result, "none"));
        return new ChangeReport(
                result.applied(),
                result.version(),
                summary,
                result.changes().stream().map(ChangeRow::of).toList(),
                ProblemRow.all(result.problems()));
    }

    private static long count(ChangeResult result, String action) {
        return result.changes().stream().filter(change -> change.action().equals(action)).count();
    }
}
