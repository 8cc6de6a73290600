package io.hadron.core.cluster.planner;

import java.util.Map;

/**
 * The needs of a pipeline's open instances, of all revisions. Each number counts instances.
 *
 * @param callees by the name of a pipeline: those that call it, or may still do so
 * @param results those that may still need a result of a child
 * @param awaited by type pattern: those that may still wait for it, or that it cancels
 * @param owing those with finished work that a compensation may still undo
 * @param remembersIds whether repeats of earlier triggers are still dropped
 */
public record OpenWork(
        Map<String, Long> callees,
        Map<Result, Long> results,
        Map<String, Long> awaited,
        long owing,
        boolean remembersIds) {
    public static final OpenWork NONE = new OpenWork(Map.of(), Map.of(), Map.of(), 0, false);

    /** A result of a called pipeline, as the calling stage declares it. */
    public record Result(String callee, String name, boolean optional) {}

    /**
     * Counts the instances that may still need a result.
     *
     * @param always leave out those that declare it as optional
     */
    long needing(String callee, String name, boolean always) {
        long count = 0;
        for (Map.Entry<Result, Long> each : results.entrySet()) {
            Result result = each.getKey();
            if (result.callee().equals(callee)
                    && result.name().equals(name)
                    && !(always && result.optional())) {
                count += each.getValue();
            }
        }
        return count;
    }
}
