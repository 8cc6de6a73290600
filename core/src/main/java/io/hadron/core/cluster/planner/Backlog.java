package io.hadron.core.cluster.planner;

import io.hadron.core.text.Plural;
import java.util.Map;
import java.util.Optional;

/**
 * The unfinished work of a group or a pipeline, summed over the partitions that have answered.
 *
 * @param complete whether all partitions have answered
 * @param unfinished messages of a group, or open instances
 * @param outputs by {@code namespace/name}: the open instances that will write to the stream
 * @param stages by name: the open instances that may still run the stage
 * @param keyedOpen open instances, if a revision that is in use finds instances by key
 * @param unread records of the input that a pipeline has not looked at
 * @param calls by the name of the called pipeline: the tasks that wait for a child, and the calls
 *     and cancellations that are not in its input yet
 */
public record Backlog(
        boolean complete,
        boolean paused,
        long unfinished,
        long delayed,
        long locked,
        Map<String, Long> outputs,
        Map<String, Long> stages,
        long keyedOpen,
        long unread,
        Map<String, Long> calls,
        OpenWork open) {
    /** Says what happens to a part of this backlog; empty if that part is known to be empty. */
    Optional<String> warning(long count, String noun, String effect) {
        if (!complete) {
            return Optional.of(
                    count + " or more " + noun + "s " + effect + " (not all partitions answer)");
        }
        return count > 0 ? Optional.of(Plural.of(count, noun) + " " + effect) : Optional.empty();
    }
}
