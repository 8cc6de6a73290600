package io.hadron.operations.pipeline;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.Absent;
import io.hadron.operations.Schema;
import io.hadron.operations.data.RecordRow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A task of a stage.
 *
 * @param pipeline the name with its namespace
 * @param instance the id of the instance
 * @param revision of the pipeline's document that the instance runs
 * @param declaredOutputs the outputs that this revision declares for the stage
 * @param attempt counts from 1; a postponed attempt keeps its number
 * @param round of the stage's loop, from 1; 1 outside any loop
 * @param idempotencyKey equal in all attempts of the task; pass it to other systems
 * @param root the event that has started the instance
 * @param inputs by name
 * @param index the place of the item in its list, if the stage runs for each item
 * @param item the item, if the stage runs for each item
 * @param cause present in an onFailure stage
 */
public record TaskLine(
        String pipeline,
        String stage,
        String instance,
        long revision,
        List<Output> declaredOutputs,
        int attempt,
        int round,
        String idempotencyKey,
        @JsonUnwrapped Standing standing,
        RecordRow root,
        Map<String, @Schema("TaskInput") Object> inputs,
        @Absent @Nullable Integer index,
        @Absent @Nullable RecordRow item,
        @Absent @Nullable Cause cause) {
    /**
     * The fields of a task that an extension changes.
     *
     * @param deadline the attempt fails unless it is settled or extended by then
     * @param cancelling true if the instance is being cancelled with compensation
     */
    public record Standing(Instant deadline, boolean cancelling) {}

    /**
     * The reason why an onFailure stage runs.
     *
     * @param cancelled true if the instance was cancelled
     * @param stage the stage that has failed
     * @param uncertain true if the failed stage may have had its effect
     * @param idempotencyKey the key of the task whose effect is uncertain
     */
    public record Cause(
            boolean cancelled,
            String stage,
            String reason,
            boolean uncertain,
            @Absent @Nullable String idempotencyKey) {}

    /**
     * An output that the stage declares.
     *
     * @param name the key in the verdict's outputs
     * @param optional whether the handler may leave it out
     * @param many whether it is a list of records
     */
    public record Output(String name, boolean optional, boolean many) {}

    public TaskLine withDeadline(Instant deadline) {
        return new TaskLine(
                pipeline,
                stage,
                instance,
                revision,
                declaredOutputs,
                attempt,
                round,
                idempotencyKey,
                new Standing(deadline, standing.cancelling),
                root,
                inputs,
                index,
                item,
                cause);
    }
}
