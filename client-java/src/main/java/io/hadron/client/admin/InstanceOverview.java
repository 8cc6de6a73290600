package io.hadron.client.admin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An instance, with its rounds and its relations to other instances.
 *
 * @param rounds the current round of each stage that lies in a loop, from 1
 * @param caller the instance that has called this one; null = an event has started it
 * @param calls by the name of the stage that calls
 * @param deadline when the pipeline's {@code timeout} cancels the instance; null = never
 * @param tenantFull whether the instance is queued because its tenant has all its places
 */
public record InstanceOverview(
        InstanceDetails details,
        Map<String, Integer> rounds,
        @Nullable Link caller,
        Map<String, Call> calls,
        @Nullable Instant deadline,
        boolean tenantFull) {
    /**
     * A stage that calls a pipeline.
     *
     * @param pipeline {@code namespace/name}
     * @param children of the current round; of a long list, only the first open ones
     */
    public record Call(String pipeline, List<Link> children) {}

    /**
     * The other end of a call.
     *
     * @param pipeline {@code namespace/name}
     * @param id of the instance; null while the call is on its way
     * @param stage the stage that calls
     * @param index the item of that stage; null = it has no {@code each}
     * @param state of the calling task; empty for a link to the caller
     */
    public record Link(
            String pipeline,
            @Nullable String id,
            String stage,
            @Nullable Integer index,
            String state) {}

    /** Returns the overview of an instance that has neither loops nor calls. */
    public static InstanceOverview of(InstanceDetails details) {
        return new InstanceOverview(details, Map.of(), null, Map.of(), null, false);
    }
}
