package io.hadron.operations.pipeline;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.operations.OneOf;

/**
 * One instance of a pipeline.
 *
 * @param pipeline as namespace/name
 * @param id partition/offset of its event
 * @param run 1, or more after reruns
 * @param state it has ended if it is DONE, COMPENSATED, CANCELLED or DEAD_LETTERED
 */
public record InstanceRow(
        String pipeline,
        String id,
        int run,
        @OneOf({
                    "BEHIND_KEY",
                    "DELAYED",
                    "QUEUED",
                    "RUNNING",
                    "WAITING",
                    "PARKED",
                    "DONE",
                    "COMPENSATED",
                    "CANCELLED",
                    "DEAD_LETTERED"
                })
                String state,
        @JsonUnwrapped InstanceFacts facts)
        implements RecordInstance {

    static InstanceRow of(String pipeline, InstanceInfo info) {
        return new InstanceRow(
                pipeline, info.id(), info.run(), info.state(), InstanceFacts.of(info));
    }
}
