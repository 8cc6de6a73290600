package io.hadron.operations.pipeline;

import java.util.List;
import java.util.stream.Stream;

/**
 * The parked instances of a pipeline, counted by their reasons.
 *
 * @param parked the instances that were counted
 * @param complete false if the count stopped early, after five seconds or 1,000 reasons
 * @param reasons the most frequent first. An instance counts once for each of its parked stages
 */
public record ParkedReasons(long parked, boolean complete, List<Count> reasons) {

    /**
     * The instances that are parked at one stage for one reason.
     *
     * @param stage the parked stage
     * @param reason of the last failure; empty if it is hidden from the caller
     * @param count the number of instances
     * @param instances the ids of up to five of them
     */
    public record Count(String stage, String reason, long count, List<String> instances) {

        private static final int EXAMPLES = 5;

        Count plus(Count other) {
            return new Count(
                    stage,
                    reason,
                    count + other.count,
                    Stream.concat(instances.stream(), other.instances.stream())
                            .limit(EXAMPLES)
                            .toList());
        }
    }
}
