package io.hadron.operations.pipeline;

import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceOverview;
import io.hadron.operations.Absent;
import io.hadron.operations.OneOf;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One stage of an instance.
 *
 * @param name the name of the stage
 * @param state PENDING waits for other stages, READY for a worker, WAITING for an event or a time,
 *     and PARKED for an operator
 * @param attempts the number of its attempts
 * @param at the start of the running attempt, the end of the back-off, or the time limit of a wait
 * @param worker of the last attempt; empty = none
 * @param detail why the stage is SKIPPED or STOPPED, or is held back; otherwise empty
 * @param items the number of items; null unless the stage has each, and has begun
 * @param itemsDone items that have succeeded
 * @param itemsGivenUp items that are parked, or left to an onFailure stage
 * @param uncertain whether an attempt may have had its effect, although it gave no result
 * @param idempotencyKey empty for a wait, and for a stage with each but without items
 * @param index the item that has this key, a parked one if there is any
 * @param inputs root for the event, and stage.output for the others
 * @param awaits the event types of a WAITING stage; empty if it only sleeps
 * @param waitsFor stages and outputs that are not done
 * @param outputs of a stage that is done
 * @param round the current round, if the stage lies in a loop
 * @param calls the pipeline that the stage calls, with its namespace
 * @param children the instances that it has called; of a long list, only the first open ones
 */
public record InstanceStage(
        String name,
        @OneOf({
                    "PENDING", "READY", "RUNNING", "WAITING", "PARKED", "DONE", "SKIPPED", "FAILED",
                    "STOPPED"
                })
                String state,
        int attempts,
        @Nullable Instant at,
        String worker,
        String detail,
        @Nullable Integer items,
        int itemsDone,
        int itemsGivenUp,
        boolean uncertain,
        String idempotencyKey,
        @Nullable Integer index,
        List<String> inputs,
        List<String> awaits,
        List<String> waitsFor,
        List<Output> outputs,
        @Absent @Nullable Integer round,
        @Absent @Nullable String calls,
        @Absent @Nullable List<CallLink> children) {

    /**
     * The place of an output.
     *
     * @param name the name of the output
     * @param stream empty = only later stages get the output
     * @param partition of that stream
     * @param offset -1 while it is on its way, or if a leader change has lost the offset
     * @param placed whether it is in its stream
     * @param count the records of a list, whose place is that of its first record; null = no list
     */
    public record Output(
            String name,
            String stream,
            int partition,
            long offset,
            boolean placed,
            @Nullable Integer count) {

        static Output of(InstanceInfo.Output output) {
            return new Output(
                    output.name(),
                    output.stream(),
                    output.partition(),
                    output.offset(),
                    output.placed(),
                    output.count());
        }
    }

    static InstanceStage of(InstanceInfo.Stage stage, InstanceOverview overview) {
        InstanceDetails.Task task = overview.details().task(stage.name());
        InstanceOverview.Call call = overview.calls().get(stage.name());
        InstanceInfo.Items items = stage.items();
        return new InstanceStage(
                stage.name(),
                stage.state(),
                stage.attempts(),
                stage.at(),
                stage.worker(),
                stage.detail(),
                items == null ? null : items.total(),
                items == null ? 0 : items.done(),
                items == null ? 0 : items.givenUp(),
                task.uncertain(),
                task.idempotencyKey(),
                task.index(),
                task.inputs(),
                stage.awaits(),
                stage.waitsFor(),
                stage.outputs().stream().map(Output::of).toList(),
                overview.rounds().get(stage.name()),
                call == null ? null : call.pipeline(),
                call == null ? null : call.children().stream().map(CallLink::of).toList());
    }
}
