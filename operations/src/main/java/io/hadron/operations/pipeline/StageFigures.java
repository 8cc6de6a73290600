package io.hadron.operations.pipeline;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.client.admin.PipelineOverview;
import java.util.List;

/**
 * The figures of one stage, over all instances.
 *
 * @param name the name of the stage
 * @param waiting tasks that are ready, including those in back-off
 * @param backingOff tasks that wait for their next attempt
 * @param inFlight tasks that workers hold
 * @param parked tasks that wait for an operator
 * @param done tasks that have succeeded
 * @param failed attempts that have failed
 * @param oldestMs the time since the oldest unfinished task became ready
 * @param isWait whether the stage has await, and so takes no worker
 * @param awaiting waits that have begun; no part of waiting
 * @param skipped ended instances that have skipped the stage
 * @param heldBack a part of waiting: due tasks that have a worker, but wait for the stage's limit
 * @param call whether the stage calls a pipeline; awaiting then counts its open children
 * @param workers the names of its workers
 */
public record StageFigures(
        String name,
        long waiting,
        long backingOff,
        long inFlight,
        long parked,
        long done,
        long failed,
        long oldestMs,
        @JsonProperty("wait") boolean isWait,
        long awaiting,
        long skipped,
        long heldBack,
        boolean call,
        List<String> workers) {

    static StageFigures of(PipelineInfo.Stage stage, PipelineOverview overview) {
        return new StageFigures(
                stage.name(),
                stage.waiting(),
                stage.backingOff(),
                stage.inFlight(),
                stage.parked(),
                stage.done(),
                stage.failed(),
                stage.oldest().toMillis(),
                stage.isWait(),
                stage.awaiting(),
                stage.skipped(),
                overview.heldBack().getOrDefault(stage.name(), 0L),
                overview.calls().contains(stage.name()),
                stage.workers());
    }
}
