package io.hadron.operations.pipeline;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import io.hadron.operations.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A published event, and its instance if the caller has waited for it.
 *
 * @param pipeline as namespace/name
 * @param id partition/offset of the event
 * @param state that of the instance; PUBLISHED = none was seen yet; NONE = the event has none
 * @param run 1, or more after reruns
 * @param outputs by stage.output: a record, or a list of records. A record that cannot be shown is
 *     null
 */
public record RunResult(
        String pipeline,
        String id,
        @OneOf({
                    "PUBLISHED",
                    "NONE",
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
        @Absent @Nullable Integer run,
        @JsonUnwrapped @Nullable InstanceFacts facts,
        @Absent @Nullable Map<String, @Schema("RunOutput") @Nullable Object> outputs) {

    static RunResult withoutInstance(String pipeline, String id, String state) {
        return new RunResult(pipeline, id, state, null, null, null);
    }

    static RunResult of(
            String pipeline, InstanceInfo info, @Nullable Map<String, @Nullable Object> outputs) {
        return new RunResult(
                pipeline, info.id(), info.state(), info.run(), InstanceFacts.of(info), outputs);
    }
}
