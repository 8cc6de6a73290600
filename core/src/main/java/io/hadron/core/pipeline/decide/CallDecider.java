package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.CallEntry;
import io.hadron.core.pipeline.model.CallVerdict;
import io.hadron.core.pipeline.model.NoticeBody;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.PackedInstance;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.StageRun;
import io.hadron.core.pipeline.state.WorkflowTaskInputs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides the entries of calls and notices. Only an answer to the latest call of a task changes the
 * state.
 */
record CallDecider(
        PipelineState state, OpenLogRecord record, MachineClock clock, OrderDecider orders) {
    PipelineStep step(CallInput input) {
        PartitionPipeline pipeline = state.require(input.pipeline());
        switch (input) {
            case CallInput.Send in ->
                    record.decide(
                            new CallEntry.NoticeSent(
                                    pipeline.id,
                                    in.target(),
                                    in.stream().toString(),
                                    in.record().remaining()),
                            List.of(in.record()));
            case CallInput.Drop _ ->
                    record.decideLazily(new CallEntry.NoticeSent(pipeline.id, null, "", 0));
            case CallInput.Answer in -> answer(pipeline, in);
            case CallInput.Cancel in -> cancel(pipeline, in);
            case CallInput.Remind in -> {
                if (!PackedInstance.readable(pipeline.instances.require(in.offset()))
                        .openCalls()
                        .isEmpty()) {
                    record.decide(new CallEntry.Reminded(pipeline.id, in.offset(), in.callee()));
                }
            }
            case CallInput.Report in -> {
                PipelineInstance child = pipeline.instances.require(in.offset());
                CallAddress caller = child.caller();
                // A rerun is an operator's wish, whatever has become of the caller.
                if (caller != null && child.run() == 1) {
                    record.decide(new CallEntry.Recalled(pipeline.id, caller));
                }
            }
            case CallInput.SeeCallee in ->
                    record.decideLazily(
                            new CallEntry.CalleeSeen(pipeline.id, in.callee(), in.mark()));
        }
        return PipelineStep.ACCEPTED;
    }

    private void cancel(PartitionPipeline pipeline, CallInput.Cancel input) {
        long offset = pipeline.instances.childOf(input.caller().id());
        if (offset >= 0 && !pipeline.instances.require(offset).phase().isEnded()) {
            PipelineStep _ =
                    orders.order(
                            new PipelineInput.OrderGiven(
                                    input.compensate()
                                            ? PipelineEntry.Order.COMPENSATE
                                            : PipelineEntry.Order.CANCEL,
                                    pipeline.id,
                                    offset,
                                    "",
                                    "its caller " + input.caller().pipeline()));
        } else if (input.compensate() && input.inOrder()) {
            record.decide(new CallEntry.Recalled(pipeline.id, input.caller()));
        }
    }

    private void answer(PartitionPipeline pipeline, CallInput.Answer input) {
        CallAddress call = input.answer().caller();
        StageRun task = pipeline.calls.caller(call.offset(), call.stage(), call.item(), call.id());
        if (task == null
                && input.answer().verdict().isOpen()
                && !input.answer().renewals().isUnknown()
                && pipeline.calls.hasAbandoned(call)) {
            record.decide(
                    new CallEntry.Disowned(pipeline.id, call, input.callee(), input.partition()));
        }
        CallVerdict verdict =
                task != null && leavesWorkToUndo(task, input)
                        ? CallVerdict.DONE
                        : input.answer().verdict();
        if (task == null || !(task.isCalling() || concernsParked(task, input.answer()))) {
            return;
        }
        if (verdict == CallVerdict.FAILED && hasOwedResults(task, input)) {
            doubt(
                    pipeline,
                    task,
                    input,
                    "is CANCELLED with only a part of its results, which no compensation has got");
            return;
        }
        List<PipelineEntry.Piece> pieces = new ArrayList<>();
        List<ByteBuffer> bytes = new ArrayList<>();
        int absent = 0;
        String problem = null;
        for (int i = 0; verdict == CallVerdict.DONE && i < task.spec().outputs().size(); i++) {
            StageSpec.Output output = task.spec().outputs().get(i);
            List<ByteBuffer> records = recordsOf(input, output);
            problem = problem != null ? problem : misfit(input.answer(), output);
            absent |= records == null ? 1 << i : 0;
            for (ByteBuffer each : records == null ? List.<ByteBuffer>of() : records) {
                pieces.add(new PipelineEntry.Piece(i, null, each.remaining()));
                bytes.add(each);
            }
        }
        problem = problem != null ? problem : WorkflowTaskInputs.excess(task, pieces);
        if (problem == null) {
            decide(
                    pipeline.ref(task),
                    task,
                    input,
                    verdict,
                    input.answer().reason(),
                    new DefiniteTaskResult.Done(absent, pieces, bytes));
        } else if (task.isCalling()) {
            doubt(pipeline, task, input, "is DONE, but " + problem);
        }
    }

    private void doubt(
            PartitionPipeline pipeline, StageRun task, CallInput.Answer input, String reason) {
        decide(
                pipeline.ref(task),
                task,
                input,
                CallVerdict.UNKNOWN,
                reason,
                new DefiniteTaskResult.Done(0, List.of(), List.of()));
    }

    /** An operator may have run a failed child again, or brought it to its end. */
    private static boolean concernsParked(StageRun task, NoticeBody.Answer answer) {
        return task.state() == StageRun.State.PARKED
                && !task.hasResult()
                && (answer.verdict() == CallVerdict.DONE
                        || (answer.renewals().isUnknown() && !task.childRenewals().isUnknown()));
    }

    private static boolean leavesWorkToUndo(StageRun task, CallInput.Answer input) {
        return hasOwedResults(task, input)
                && task.spec().outputs().stream()
                        .allMatch(output -> output.optional() || recordsOf(input, output) != null);
    }

    /**
     * Tells whether a child that was cancelled with its caller has results that a compensation
     * needs.
     */
    private static boolean hasOwedResults(StageRun task, CallInput.Answer input) {
        return task.isCalling()
                && task.instance.cancels(task.stage())
                && task.instance.owesOutcome(task.stage())
                && task.spec().outputs().stream()
                        .anyMatch(output -> recordsOf(input, output) != null);
    }

    private void decide(
            PipelineEntry.Ref ref,
            StageRun task,
            CallInput.Answer input,
            CallVerdict verdict,
            String reason,
            DefiniteTaskResult.Done outputs) {
        String child =
                Objects.requireNonNull(task.spec().call()).pipeline()
                        + (input.offset() < 0
                                ? " "
                                : " " + input.partition() + "/" + input.offset() + " ");
        record.decide(
                new CallEntry.Answered(
                        ref,
                        clock.nowMs(),
                        verdict,
                        input.partition(),
                        input.offset(),
                        reason.isEmpty() ? "" : TimelineNote.shorten(child + reason),
                        outputs.absent(),
                        outputs.pieces(),
                        input.answer().renewals()),
                outputs.bytes());
    }

    /** Returns null if the result is absent. */
    private static @Nullable List<ByteBuffer> recordsOf(
            CallInput.Answer input, StageSpec.Output output) {
        int first = 0;
        for (NoticeBody.Result result : input.answer().results()) {
            if (result.output().equals(output.name()) && result.records() >= 0) {
                return input.records().subList(first, first + result.records());
            }
            first += Math.max(0, result.records());
        }
        return null;
    }

    /** The child may have begun with another revision than the plan has checked. */
    private static @Nullable String misfit(NoticeBody.Answer answer, StageSpec.Output output) {
        NoticeBody.Result result =
                answer.results().stream()
                        .filter(each -> each.output().equals(output.name()))
                        .findFirst()
                        .orElse(null);
        if (result == null) {
            return output.optional() ? null : "its revision does not return " + output.name();
        }
        return result.list() == output.many()
                ? null
                : "its revision returns "
                        + output.name()
                        + (result.list() ? " as a list" : " as one record");
    }
}
