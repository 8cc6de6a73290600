package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.CompactedWrites;
import io.hadron.control.stream.MirrorWrites;
import io.hadron.core.model.Names;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StageSpec;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.pipeline.InputEvent;
import io.hadron.core.pipeline.Note;
import io.hadron.core.pipeline.PipelineEntry;
import io.hadron.core.pipeline.PipelineInput;
import io.hadron.core.pipeline.PipelineLimits;
import io.hadron.core.pipeline.PipelineOutcome;
import io.hadron.core.pipeline.PipelinesView;
import io.hadron.core.pipeline.Retry;
import io.hadron.core.pipeline.Worker;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.KeyHash;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TaskOutput;
import io.hadron.proto.wire.TaskRefusal;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Takes the reports of workers. Outputs are checked before the commit point, so a committed output
 * can always be written. Shard thread only.
 */
final class TaskReports {
    /** Publishers count up to this many bytes for each encoded byte of a record. */
    private static final int MOST_COUNTED = 5;

    /**
     * An answer waits this long for outputs. The worker sends no further reports while several
     * answers are missing.
     */
    private static final long PATIENCE_MS = 2_000;

    private static final int MAX_DEMAND = 4_096;
    private static final Retry BACK_OFF = new Retry.AfterBackOff();

    private final PipelineWriter writer;
    private final List<Awaited> awaited = new ArrayList<>();

    private record Completion(PipelineEntry.Ref ref, List<TargetPartition> targets) {}

    /** An answer that waits until outputs are in their streams. */
    private record Awaited(
            List<Completion> completions, TaskReportResponse.Builder response, Runnable answer) {}

    /** An output cannot be accepted. */
    private static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        final ErrorCode code;

        Refused(ErrorCode code, String message) {
            super(message, null, false, false);
            this.code = code;
        }
    }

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
                            from.worker, Math.clamp(request.getDemand(), 0, MAX_DEMAND)));
        }
        if (request.getDrain()) {
            writer.step(new PipelineInput.WorkerDraining(from.worker));
        }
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
            Worker worker,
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
                    case TASK_RETRY -> {
                        Retry retry = report.hasDelayMs() ? new Retry.After(delayMs) : BACK_OFF;
                        yield fail(worker, report, report.getReason(), retry);
                    }
                    case TASK_REJECT -> fail(worker, report, report.getReason(), new Retry.Never());
                    case TASK_RETURN -> accepts(new PipelineInput.GiveBack(worker, token));
                    case TASK_COMPLETE, TASK_KIND_MISSING, UNRECOGNIZED -> false;
                };
        if (report.getKind() == TaskReportKind.TASK_COMPLETE) {
            try {
                live = complete(worker, report, outputs, completions);
            } catch (Refused e) {
                String reason = String.valueOf(e.getMessage());
                boolean _ = fail(worker, report, reason + " [" + e.code + "]", BACK_OFF);
                return Failures.of(e.code, reason);
            }
        }
        return live
                ? null
                : Failures.of(
                        ErrorCode.STALE_DELIVERY,
                        "the task is no longer with this worker: its time was over, it was cancelled, or another worker has it");
    }

    private boolean accepts(PipelineInput input) {
        return writer.step(input) instanceof PipelineOutcome.Accepted;
    }

    private boolean fail(Worker worker, TaskReport report, String reason, Retry retry) {
        String kept = writer.partition.heap().isBacklogOutgrown() ? Note.NOT_KEPT : reason;
        boolean live =
                accepts(
                        new PipelineInput.Fail(
                                worker, report.getToken(), report.getTookMs(), kept, retry));
        if (live) {
            writer.services
                    .traffic()
                    .stageEnded(worker.pipelineName(), worker.stage(), false, report.getTookMs());
        }
        return live;
    }

    private boolean complete(
            Worker worker,
            TaskReport report,
            List<ReportedOutput> outputs,
            List<Completion> completions)
            throws Refused {
        PipelinesView.Held held = writer.view.held(worker, report.getToken());
        if (held == null) {
            writer.step(new PipelineInput.GiveBack(worker, report.getToken()));
            return false;
        }
        List<StageSpec.Output> declared = held.spec().outputs();
        List<String> names = report.getOutputsList().stream().map(TaskOutput::getName).toList();
        List<TargetPartition> targets = new ArrayList<>(declared.size());
        List<ByteBuffer> bytes = new ArrayList<>(declared.size());
        if (names.size() != declared.size()
                || !declared.stream().allMatch(output -> names.contains(output.name()))) {
            throw new Refused(
                    ErrorCode.OUTPUTS_MISMATCH,
                    "the stage declares the outputs "
                            + declared.stream().map(StageSpec.Output::name).toList()
                            + ", but got "
                            + names.stream()
                                    .limit(StageSpec.MAX_OUTPUTS + 1L)
                                    .map(Names::quoted)
                                    .toList());
        }
        for (StageSpec.Output output : declared) {
            int index = names.indexOf(output.name());
            targets.add(target(held, output, report.getOutputs(index), outputs.get(index)));
            bytes.add(outputs.get(index).bytes());
        }
        completions.add(new Completion(held.ref(), targets));
        writer.services
                .traffic()
                .stageEnded(worker.pipelineName(), worker.stage(), true, report.getTookMs());
        return accepts(
                new PipelineInput.Complete(
                        worker, report.getToken(), report.getTookMs(), targets, bytes));
    }

    private TargetPartition target(
            PipelinesView.Held held,
            StageSpec.Output declared,
            TaskOutput head,
            ReportedOutput output)
            throws Refused {
        String what = "the output " + declared.name();
        refuse(what, output.flaw());
        SchemaObject.StreamInfo stream = writer.metadata().stream(declared.stream());
        if (stream == null || stream.spec().dedupe() != null) {
            throw new Refused(
                    ErrorCode.UNKNOWN_STREAM,
                    what + " goes to " + declared.stream() + ", which was deleted");
        }
        refuse(what, MirrorWrites.refusal(stream.name(), stream.spec()));
        refuse(what, CompactedWrites.refusal(output.bytes(), stream.name(), stream.spec()));
        long limit = Math.min(PipelineLimits.RECORD_BYTES, stream.spec().maxRecordSize().bytes());
        if (output.bytes().remaining() > limit / MOST_COUNTED
                && Events.size(output.bytes()) > limit) {
            throw new Refused(
                    ErrorCode.RECORD_TOO_LARGE,
                    what
                            + " has "
                            + Events.size(output.bytes())
                            + " bytes, "
                            + limit
                            + " are allowed");
        }
        String untimely =
                OutputTimes.problemOf(
                        output.bytes(),
                        OutputTimes.retentionMs(stream),
                        writer.services.clock().wallMs());
        if (untimely != null) {
            throw new Refused(ErrorCode.INVALID_TIMESTAMP, what + ": " + untimely);
        }
        int partitions = stream.spec().partitions();
        if (head.hasPartition() && Integer.toUnsignedLong(head.getPartition()) >= partitions) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    what
                            + " names partition "
                            + Integer.toUnsignedString(head.getPartition())
                            + ", but "
                            + declared.stream()
                            + " has "
                            + partitions);
        }
        return new TargetPartition(
                stream.id(),
                head.hasPartition()
                        ? head.getPartition()
                        : partition(held, output.bytes(), partitions));
    }

    private static void refuse(String what, @Nullable Failure flaw) throws Refused {
        if (flaw != null) {
            throw new Refused(
                    Objects.requireNonNullElse(
                            ErrorCode.of(flaw.getCode()), ErrorCode.INVALID_BATCH),
                    what + ": " + flaw.getMessage());
        }
    }

    private int partition(PipelinesView.Held held, ByteBuffer output, int partitions) {
        byte[] key = Events.record(output).copyKey();
        if (key != null) {
            return KeyHash.partition(key, partitions);
        }
        // Without any key, one input partition writes to one partition, so that its outputs share
        // batches.
        return held.keyHash() == InputEvent.NO_KEY
                ? writer.partition.place().index() % partitions
                : InputEvent.partition(held.keyHash(), partitions);
    }
}
