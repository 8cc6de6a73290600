package io.hadron.server.api;

import io.hadron.control.schedule.ScheduleEvents;
import io.hadron.control.schedule.ScheduleSight;
import io.hadron.control.stream.MirrorWrites;
import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.ScheduleInfo;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SchedulePauseResponse;
import io.hadron.proto.wire.ScheduleRequest;
import io.hadron.proto.wire.ScheduleTriggerResponse;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.RequestFailure;
import io.hadron.server.api.calls.ServingWaiter;
import io.hadron.server.api.schema.ControllerCommands;
import io.hadron.server.api.schema.ScheduleStartTime;
import io.hadron.server.api.schema.SchemaWireCodec;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Pauses, resumes and triggers schedules. On virtual threads. */
record ScheduleOrders(
        ControllerCommands commands,
        FreshMetadata fresh,
        ServingWaiter serving,
        ScheduleStartTime clock,
        ScheduleAnswers leaders) {
    private static final Duration LEADER_PATIENCE = Duration.ofSeconds(3);
    private static final long POLL_MS = 20;

    static ObjectRef ref(ScheduleRequest request) throws RequestFailure {
        try {
            return ObjectRef.of(Kind.SCHEDULE, QualifiedName.parse(request.getName()));
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_NAME, String.valueOf(e.getMessage()));
        }
    }

    static Needs toPause(ObjectRef schedule) {
        return Needs.change(schedule).or(Needs.cluster(Right.CLUSTER_OPERATE));
    }

    SchedulePauseResponse pause(ObjectRef ref, boolean paused)
            throws RequestFailure, InterruptedException {
        MetadataOutcome outcome =
                commands.send(
                        new MetadataCommand.PauseSchedule(ref.qualified(), paused, clock.nowMs()));
        if (outcome instanceof MetadataOutcome.Rejected rejected) {
            throw SchemaWireCodec.rejected(rejected.problems());
        }
        var applied = (MetadataOutcome.ChangeSetApplied) outcome;
        serving.await(List.of(ref), applied.version());
        awaitLeader(ref);
        return SchedulePauseResponse.newBuilder().setChanged(!applied.changes().isEmpty()).build();
    }

    /**
     * The order is committed, so a leader that does not answer is no failure. The status shows it.
     */
    private void awaitLeader(ObjectRef ref) throws InterruptedException {
        long deadline = System.nanoTime() + LEADER_PATIENCE.toNanos();
        while (isLeaderBehind(ref) && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_MS);
        }
    }

    private boolean isLeaderBehind(ObjectRef ref) {
        MetadataView view = serving.current();
        if (!(view.object(ref) instanceof ScheduleInfo schedule)) {
            return false;
        }
        String state = leaders.stateAtLeader(view, schedule);
        return !state.equals(ScheduleSight.UNKNOWN)
                && state.equals(ScheduleSight.PAUSED) != schedule.paused();
    }

    /**
     * The caller publishes the event: its producer finds the leader, and repeats without a
     * duplicate.
     */
    ScheduleTriggerResponse trigger(Call<ObjectRef, ?> call)
            throws RequestFailure, InterruptedException {
        MetadataView view = fresh.fresh();
        if (!(view.object(call.request()) instanceof ScheduleInfo schedule)) {
            throw new RequestFailure(ErrorCode.UNKNOWN_OBJECT, "there is no " + call.request());
        }
        ObjectRef stream = ObjectRef.stream(schedule.name().sibling(schedule.spec().stream()));
        // Otherwise the audit trail would show a trigger whose event is then refused.
        call.checkpoint()
                .require(
                        AdminOperations.SCHEDULE_TRIGGER.name(),
                        Needs.object(Right.PUBLISH, stream));
        StreamInfo target = view.stream(schedule.streamId());
        Failure readOnly =
                target == null ? null : MirrorWrites.refusal(target.name(), target.spec());
        if (readOnly != null) {
            throw new RequestFailure(readOnly);
        }
        return ScheduleEvents.triggered(
                view, schedule, "trigger-" + UUID.randomUUID(), clock.nowMs());
    }
}
