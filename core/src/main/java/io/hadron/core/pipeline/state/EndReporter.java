package io.hadron.core.pipeline.state;

import io.hadron.core.model.EndRules;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.NoticeBody;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.model.WorkflowGraph;
import io.hadron.core.pipeline.state.NoticeQueue.InstanceNotice;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * Tells a caller, and the stream of {@code events}, how an unpacked instance has ended. Part of the
 * stored format.
 */
record EndReporter(PartitionPipeline pipeline) {
    /** The instance has just ended, or has been parked. */
    void report(PipelineInstance instance, long atMs) {
        EndRules.Events events = pipeline.graph().spec().end().events();
        if (events != null && events.includes(state(instance.phase))) {
            publish(instance, atMs);
        }
        CallAddress caller = instance.caller();
        if (caller != null && instance.phase.isEnded()) {
            pipeline.strays.rememberCall(caller.id());
            answer(instance, caller);
        }
    }

    private static String state(InstancePhase phase) {
        return phase == InstancePhase.DEAD_LETTERED
                ? "deadLettered"
                : phase.name().toLowerCase(Locale.ROOT);
    }

    private void publish(PipelineInstance instance, long atMs) {
        long number = instance.flow == null ? atMs : instance.flow.openContext().reports++;
        long aheadMs = pipeline.waits.wallAheadMs;
        List<PayloadRef> blobs = new ArrayList<>(List.of(instance.root));
        int stage = failedStage(instance);
        var end =
                new NoticeBody.End(
                        state(instance.phase),
                        instance.graph.revision(),
                        instance.run,
                        Math.max(0, instance.startedMs + aheadMs),
                        Math.max(0, atMs + aheadMs),
                        stage < 0 ? "" : instance.graph.stage(stage).name(),
                        reason(instance, stage),
                        results(instance, blobs));
        pipeline.notices.add(
                new InstanceNotice(
                        instance.offset,
                        instance.workId(pipeline, instance.run, end.state() + " " + number),
                        instance.hops + 1,
                        end,
                        blobs));
    }

    /**
     * Answers a call that may have a child already.
     *
     * @return false if the call has none, and has never had one as far as the pipeline remembers
     */
    boolean answerAgain(CallAddress caller, boolean reminder) {
        long offset = pipeline.instances.childOf(caller.id());
        PipelineInstance child = offset < 0 ? null : pipeline.instances.require(offset);
        if (child != null && !child.phase.isEnded() && !caller.equals(child.caller())) {
            // Two events with the same work make the same call, and the end answers only one.
            refuse(
                    caller,
                    CallVerdict.UNKNOWN,
                    "does this work for another instance; retry when that child has ended");
        } else if (child != null) {
            answer(PackedInstance.readable(child), caller);
        } else if (reminder && pipeline.strays.isRecentCall(caller.id())) {
            refuse(
                    caller,
                    CallVerdict.UNKNOWN,
                    "has ended, but its answer is lost, and its history has forgotten it");
        } else {
            return false;
        }
        return true;
    }

    void refuse(CallAddress caller, CallVerdict verdict, String reason) {
        add(-1, 0, new NoticeBody.Answer(caller, verdict, reason, List.of()), List.of());
    }

    void answer(PipelineInstance child, CallAddress caller) {
        List<PayloadRef> blobs = new ArrayList<>();
        NoticeBody.Answer answer;
        if (!child.phase.isEnded()) {
            answer = new NoticeBody.Answer(caller, CallVerdict.OPEN, "", List.of());
        } else if (child.phase == InstancePhase.DONE) {
            answer = new NoticeBody.Answer(caller, CallVerdict.DONE, "", results(child, blobs));
        } else {
            int stage = failedStage(child);
            boolean undone =
                    child.graph.flow.recovering.stream()
                                    .mapToObj(child::stageRun)
                                    .anyMatch(run ->
                                            run != null && run.state != StageRun.State.STOPPED)
                            || child.tasks().stream().anyMatch(EndReporter::hasUndoneChild);
            boolean uncertain = child.tasks().stream().anyMatch(EndReporter::isUndecided);
            CallVerdict verdict =
                    uncertain
                            ? CallVerdict.UNCERTAIN
                            : undone ? CallVerdict.UNDONE : CallVerdict.FAILED;
            // The caller's compensation needs the results that nobody here has undone.
            boolean leavesResults =
                    verdict == CallVerdict.FAILED && child.phase == InstancePhase.CANCELLED;
            answer =
                    new NoticeBody.Answer(
                            caller,
                            verdict,
                            "is "
                                    + child.phase
                                    + (uncertain ? " with an unknown outcome: " : ": ")
                                    + (stage < 0 ? "" : child.graph.stage(stage).name() + ": ")
                                    + reason(child, stage),
                            leavesResults ? results(child, blobs) : List.of());
        }
        add(child.offset, child.hops, answer, blobs);
    }

    /** Tells whether repeating a call with its first keys could meet work that was undone. */
    private static boolean hasUndoneChild(StageRun task) {
        return task.child != null
                && task.state != StageRun.State.DONE
                && (task.child.verdict() == CallVerdict.UNDONE || task.child.generation() > 0);
    }

    /** Tells whether the end of an instance has cut off a task that may have had its effect. */
    private static boolean isUndecided(StageRun task) {
        return !task.state.isEnded()
                && (task.isUncertain()
                        || (task.child != null
                                && task.child.verdict() == CallVerdict.OPEN
                                && task.child.partition() >= 0));
    }

    private void add(long offset, int hops, NoticeBody.Answer answer, List<PayloadRef> blobs) {
        pipeline.notices.add(
                new InstanceNotice(
                        offset,
                        new UUID(answer.caller().id(), CallVerdict.ALL.indexOf(answer.verdict())),
                        hops + 1,
                        answer,
                        blobs));
    }

    private static List<NoticeBody.Result> results(
            PipelineInstance instance, List<PayloadRef> blobs) {
        List<NoticeBody.Result> results = new ArrayList<>();
        for (WorkflowGraph.Source source : instance.graph.flow.returns) {
            StageSpec stage = instance.graph.stage(source.stage());
            List<PayloadRef> records =
                    instance.gives(source) ? WorkflowTaskInputs.records(instance, source) : null;
            blobs.addAll(records == null ? List.of() : records);
            results.add(
                    new NoticeBody.Result(
                            stage.name(),
                            stage.outputs().get(source.output()).name(),
                            stage.givesList(source.output()),
                            records == null ? -1 : records.size()));
        }
        return results;
    }

    /** Returns the stage that explains the state of an instance, or -1. */
    private static int failedStage(PipelineInstance instance) {
        for (TimelineNote note : instance.timeline().reversed()) {
            boolean explains =
                    switch (instance.phase) {
                        case PARKED ->
                                note.kind() == TimelineNote.Kind.PARKED
                                        && instance.isParked(OptionalInt.of(note.stage()));
                        case DEAD_LETTERED -> note.kind() == TimelineNote.Kind.DEAD_LETTERED;
                        case COMPENSATED -> note.kind() == TimelineNote.Kind.GIVEN_UP;
                        default -> false;
                    };
            if (explains) {
                return note.stage();
            }
        }
        return -1;
    }

    private static String reason(PipelineInstance instance, int stage) {
        for (TimelineNote note : instance.timeline().reversed()) {
            TimelineNote.Kind kind = note.kind();
            if (instance.phase == InstancePhase.CANCELLED
                    && (kind == TimelineNote.Kind.CANCELLED
                            || kind == TimelineNote.Kind.COMPENSATING)) {
                return "cancelled by " + note.who();
            }
            if (stage >= 0
                    && note.stage() == stage
                    && !note.text().isEmpty()
                    && (kind == TimelineNote.Kind.FAILED
                            || kind == TimelineNote.Kind.PARKED
                            || kind == TimelineNote.Kind.GIVEN_UP)) {
                return note.text();
            }
        }
        return "";
    }
}
