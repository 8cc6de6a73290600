package io.hadron.control.pipeline;

import io.hadron.control.pipeline.OutputChecks.Refused;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.decide.ConnectedWorker;
import io.hadron.core.pipeline.decide.DefiniteTaskResult;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineInput.Purpose;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.core.pipeline.view.StageKeyBuilder;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TaskName;
import io.hadron.proto.wire.TaskRefusal;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.proto.wire.TaskResumed;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes the reports of workers. Outputs are checked before the commit point, so a committed output
 * can always be written. Shard thread only.
 */
final class TaskReports {
    /**
     * An answer waits this long for outputs. The worker sends no further reports while several
     * answers are missing.
     */
    private static final long PATIENCE_MS = 2_000;

    private static final int MAX_DEMAND = 4_096;
    private static final RetryChoice BACK_OFF = new RetryChoice.AfterBackOff();

    private final PipelineWriter writer;
    private final List<Awaited> awaited = new ArrayList<>();

    private record Completion(PipelineEntry.Ref ref, List<TargetPartition> targets) {}

    /** An answer that waits until outputs are in their streams. */
    private record Awaited(
            List<Completion> completions, TaskReportResponse.Builder response, Runnable answer) {}

    TaskReports(PipelineWriter writer) {
        this.writer = writer;
    }

    /**
     * @param outputs those of all reports, in order
     */
    void take(
            WorkerChannel from,
            TaskReportRequest request,
            List<ReportedOutput> outputs,
            Reply<TaskReportResponse> reply) {
        TaskReportResponse.Builder response = TaskReportResponse.newBuilder();
        List<Completion> completions = new ArrayList<>();
        if (request.hasDemand()) {
            writer.step(
                    new PipelineInput.WorkerDemands(
                            from.worker,
                            Math.clamp(request.getDemand(), 0, MAX_DEMAND),
                            request.getTakeId(),
                            request.getTakeDue()));
        }
        if (request.getDrain()) {
            writer.step(new PipelineInput.WorkerDraining(from.worker));
        }
        response.addAllResumed(resume(from.worker, request.getResumeList()));
        int first = 0;
        for (int i = 0; i < request.getReportsCount(); i++) {
            TaskReport report = request.getReports(i);
            Failure refusal =
                    take(
                            from.worker,
                            report,
                            outputs.subList(first, first + report.getOutputsCount()),
                            completions);
            first += report.getOutputsCount();
            if (refusal != null) {
                response.addRefusals(TaskRefusal.newBuilder().setReport(i).setFailure(refusal));
            } else if (from.worker.isCancelling(report.getToken())) {
                response.addCancelling(i);
            }
            writer.limit();
        }
        Runnable answer = () -> reply.answer(response.build());
        writer.afterCommit(
                request.getAfterOutputs()
                        ? () -> await(new Awaited(completions, response, answer))
                        : answer,
                () -> reply.fail(PipelineTerm.lost(writer)));
    }

    /** Gives a worker the attempts that it names. It may hear of them after the next commit. */
    List<TaskResumed> resume(ConnectedWorker worker, List<TaskName> names) {
        return names.isEmpty()
                ? List.of()
                : names.stream().map(name -> resume(worker, name)).toList();
    }

    private TaskResumed resume(ConnectedWorker worker, TaskName name) {
        Purpose purpose =
                name.getUnbegun()
                        ? Purpose.RETURN
                        : name.getCompletes()
                                ? Purpose.COMPLETION
                                : name.getHasResult() ? Purpose.RESULT : Purpose.ANY;
        int item = name.hasItem() ? name.getItem() : PipelineEntry.Ref.NO_ITEM;
        PipelineView view = writer.view.pipeline(worker.pipeline());
        StageKeyBuilder key = view == null ? null : view.key(name.getOffset(), worker.stage());
        if (key == null) {
            return TaskResumed.getDefaultInstance();
        }
        String text = key.text(writer.partition.place().index(), name.getRun(), item);
        if (name.hasKeyHash() && name.getKeyHash() != text.hashCode()) {
            // Another record has got the offset, or the loop has gone on.
            return TaskResumed.newBuilder()
                    .setApplied(view != null && startedRound(name, key, view))
                    .build();
        }
        PipelineOutcome outcome =
                writer.step(
                        new PipelineInput.Resume(
                                worker,
                                name.getOffset(),
                                name.getRun(),
                                item,
                                name.getRound(),
                                name.getAttempt(),
                                purpose));
        TaskResumed.Builder answer = TaskResumed.newBuilder();
        if (outcome instanceof PipelineOutcome.Resumed task) {
            answer.setToken(task.token())
                    .setKey(key.lasting() ? text : "")
                    .setShape(TaskPushes.shape(task.graph(), task.stage(), writer.metadata()))
                    .setCancelling(task.cancelling())
                    .setLeftMs(task.leftMs());
        } else if (outcome instanceof PipelineOutcome.Applied(boolean rejected)) {
            answer.setApplied(true).setRejected(rejected);
        }
        return answer.build();
    }

    /** Tells whether the attempt has completed the round before, whose tasks are gone. */
    private boolean startedRound(TaskName name, StageKeyBuilder key, PipelineView view) {
        InstanceView instance = view.instance(name.getOffset());
        return instance != null
                && instance.wasRepeatedBy(key.stage(), name.getAttempt())
                && name.getKeyHash()
                        == key.inRound(key.round() - 1)
                                .text(
                                        writer.partition.place().index(),
                                        name.getRun(),
                                        PipelineEntry.Ref.NO_ITEM)
                                .hashCode();
    }

    private void await(Awaited answer) {
        awaited.add(answer);
        outputsPlaced();
        writer.later(
                PATIENCE_MS,
                () -> {
                    if (awaited.remove(answer)) {
                        answer.response.setOutputsLate(true);
                        answer.answer.run();
                    }
                });
    }

    /** Gives the waiting answers, because the term has ended. Their reports are committed. */
    void end() {
        awaited.forEach(each -> {
            each.response.setOutputsLate(true);
            each.answer.run();
        });
        awaited.clear();
    }

    /** Gives the answers whose outputs are in their streams. */
    void outputsPlaced() {
        awaited.removeIf(each -> {
            boolean placed =
                    each.completions.stream()
                            .allMatch(done -> writer.view.isPlaced(done.ref, done.targets));
            if (placed) {
                each.answer.run();
            }
            return placed;
        });
    }

    private @Nullable Failure take(
            ConnectedWorker worker,
            TaskReport report,
            List<ReportedOutput> outputs,
            List<Completion> completions) {
        long token = report.getToken();
        // Above 2^63 the unsigned number is negative here.
        long delayMs = report.getDelayMs() < 0 ? Long.MAX_VALUE : report.getDelayMs();
        boolean live =
                switch (report.getKind()) {
                    case TASK_TAKE -> accepts(new PipelineInput.Take(worker, token));
                    case TASK_TAKE_DURABLY -> accepts(new PipelineInput.TakeDurably(worker, token));
                    case TASK_EXTEND -> accepts(new PipelineInput.Extend(worker, token, delayMs));
                    case TASK_RETRY ->
                            fail(worker, report, report.getReason(), retryOf(report, delayMs));
                    case TASK_REJECT ->
                            fail(worker, report, report.getReason(), new RetryChoice.Never());
                    case TASK_RETURN -> accepts(new PipelineInput.GiveBack(worker, token));
                    case TASK_COMPLETE, TASK_KIND_MISSING, UNRECOGNIZED -> false;
                };
        if (report.getKind() == TaskReportKind.TASK_COMPLETE) {
            try {
                live = complete(worker, report, outputs, completions);
            } catch (Refused e) {
                String reason = String.valueOf(e.getMessage());
                boolean _ =
                        fail(
                                worker,
                                report,
                                reason + " [" + e.code + "]",
                                new RetryChoice.Unusable(e.passing));
                return e.failure();
            }
        }
        return live
                ? null
                : Failures.of(
                        ErrorCode.STALE_DELIVERY,
                        "the task is no longer with this worker: its time was over, it was cancelled, or another worker has it");
    }

    private static RetryChoice retryOf(TaskReport report, long delayMs) {
        if (report.getUnusable()) {
            return new RetryChoice.Unusable(false);
        }
        if (report.getLater()) {
            return new RetryChoice.Later(delayMs);
        }
        return report.hasDelayMs() ? new RetryChoice.After(delayMs) : BACK_OFF;
    }

    private boolean accepts(PipelineInput input) {
        return writer.step(input) instanceof PipelineOutcome.Accepted;
    }

    private boolean fail(
            ConnectedWorker worker, TaskReport report, String reason, RetryChoice retry) {
        String kept = writer.partition.heap().isBacklogOutgrown() ? TimelineNote.NOT_KEPT : reason;
        boolean live =
                accepts(
                        new PipelineInput.Fail(
                                worker, report.getToken(), report.getTookMs(), kept, retry));
        if (live && !(retry instanceof RetryChoice.Later)) {
            writer.services
                    .traffic()
                    .stageEnded(worker.pipelineName(), worker.stage(), false, report.getTookMs());
        }
        return live;
    }

    private boolean complete(
            ConnectedWorker worker,
            TaskReport report,
            List<ReportedOutput> outputs,
            List<Completion> completions)
            throws Refused {
        PipelinesView.Held held = worker.task(report.getToken());
        if (held == null) {
            // This frees the place of the stale task. A return would say that it has not run.
            return accepts(new PipelineInput.Fail(worker, report.getToken(), 0, "", BACK_OFF));
        }
        OutputChecks checks = new OutputChecks(writer, held, report);
        DefiniteTaskResult.Done done = checks.result(outputs);
        List<String> dropped = checks.dropped();
        if (!dropped.isEmpty()) {
            writer.step(
                    new PipelineInput.DropOutputs(
                            worker, report.getToken(), String.join(", ", dropped)));
        }
        List<TargetPartition> targets = new ArrayList<>(outputs.size());
        for (PipelineEntry.Piece piece : done.pieces()) {
            TargetPartition target = piece.target();
            if (target != null && !(held.workflow() && targets.contains(target))) {
                targets.add(target);
            }
        }
        completions.add(new Completion(held.ref(), targets));
        writer.services
                .traffic()
                .stageEnded(worker.pipelineName(), worker.stage(), true, report.getTookMs());
        return accepts(
                held.workflow()
                        ? new PipelineInput.Produce(
                                worker,
                                report.getToken(),
                                report.getTookMs(),
                                done.absent(),
                                done.pieces(),
                                done.bytes())
                        : new PipelineInput.Complete(
                                worker,
                                report.getToken(),
                                report.getTookMs(),
                                targets,
                                done.bytes()));
    }
}
