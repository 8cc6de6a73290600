package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.core.model.FeatureLevel;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectId;
import io.hadron.core.pipeline.decide.CallRepetition;
import io.hadron.core.pipeline.decide.DefiniteTaskResult;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineInput.OrderGiven;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.PipelineOutcome.Refusal;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.model.TimelineNote;
import io.hadron.core.pipeline.view.InstanceFinder;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.pipeline.view.PipelinesView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Gives one order of an operator to the machine, and fills in its answer. Shard thread only. */
record InstanceOrder(
        PipelineWriter writer,
        PipelineView view,
        PipelineOrderRequest request,
        List<ReportedOutput> outputs,
        String who,
        PipelineOrderResponse.Builder response) {
    private static final int ORDERS_PER_REQUEST = 2_000;

    /** While changed rows wait for a checkpoint. The next request follows a commit. */
    private static final int ORDERS_WHILE_CROWDED = 16;

    /** Returns why the order is refused, or null. */
    @Nullable Failure give() {
        return switch (request.getOrder()) {
            case ORDER_PAUSE, ORDER_RESUME -> {
                writer.step(
                        new PipelineInput.SetPaused(
                                id(), request.getOrder() == PipelineOrder.ORDER_PAUSE));
                yield null;
            }
            case ORDER_RETRY -> give(Order.RETRY);
            case ORDER_RETRY_LATEST -> give(Order.RETRY_LATEST);
            case ORDER_CANCEL ->
                    give(request.getAbandon() || !isSafe() ? Order.CANCEL : Order.COMPENSATE);
            case ORDER_COMPENSATE -> give(Order.COMPENSATE);
            case ORDER_RERUN -> give(Order.RERUN);
            case ORDER_RERUN_LATEST -> give(Order.RERUN_LATEST);
            case ORDER_REDRIVE, ORDER_RESOLVE -> giveToRun();
            case ORDER_MISSING, UNRECOGNIZED ->
                    Failures.builder(
                                    ErrorCode.INVALID_REQUEST,
                                    FailureCause.UNKNOWN_ORDER,
                                    "the order is unknown")
                            .build();
        };
    }

    private boolean isSafe() {
        return writer.metadata().featureLevel() >= FeatureLevel.SAFE_DEFAULTS;
    }

    private @Nullable Failure give(Order order) {
        if (request.getAllParked()) {
            giveToParked(order);
            return null;
        }
        InstanceView instance = view.instance(request.getOffset());
        return refusal(instance == null ? step(order, request.getOffset()) : step(order, instance));
    }

    /** Gives an order that is about the idempotency keys of one run. */
    private @Nullable Failure giveToRun() {
        if (writer.metadata().featureLevel() < FeatureLevel.OUTCOMES) {
            return Failures.of(ErrorCode.UNAVAILABLE, "the leader is below feature level 13");
        }
        writer.step(new PipelineInput.RaiseRules(PipelineRules.OUTCOMES));
        InstanceView instance = view.instance(request.getOffset());
        if (instance != null && request.getRun() != 0 && instance.run() != request.getRun()) {
            return refusal(new PipelineOutcome.Unfit("it was run again, as run " + instance.run()));
        }
        try {
            return request.getOrder() == PipelineOrder.ORDER_REDRIVE
                    ? give(Order.REDRIVE)
                    : resolve();
        } catch (OutputChecks.Refused e) {
            return e.failure();
        }
    }

    private @Nullable Failure resolve() throws OutputChecks.Refused {
        int item = request.hasIndex() ? request.getIndex() : PipelineEntry.Ref.NO_ITEM;
        return refusal(
                step(
                        new PipelineInput.Resolve(
                                id(),
                                request.getOffset(),
                                request.getStage(),
                                item,
                                resolution(item),
                                who)));
    }

    private DefiniteTaskResult resolution(int item) throws OutputChecks.Refused {
        TaskReport result = request.getResult();
        if (result.getKind() == TaskReportKind.TASK_REJECT) {
            return new DefiniteTaskResult.Rejected(result.getReason());
        }
        PipelinesView.Held parked =
                writer.view.parked(id(), request.getOffset(), request.getStage(), item);
        if (parked == null) {
            return new DefiniteTaskResult.Done(
                    0, List.of(), List.of()); // the machine names the obstacle
        }
        return new OutputChecks(writer, parked, result).result(outputs);
    }

    private @Nullable Failure refusal(@Nullable PipelineOutcome outcome) {
        String name = name(request.getOffset());
        if (outcome instanceof PipelineOutcome.Unfit(String reason, boolean ofRevision)) {
            FailureCause cause = ofRevision ? FailureCause.UNFIT_REVISION : FailureCause.NONE;
            return Failures.builder(ErrorCode.INSTANCE_STATE, cause, name + ": " + reason).build();
        }
        return outcome instanceof PipelineOutcome.Refused(Refusal refusal)
                ? failure(refusal, name, request.getStage())
                : null;
    }

    private void giveToParked(Order order) {
        String stage = request.getStage();
        List<Long> parked = new ArrayList<>();
        Iterator<Long> all =
                new InstanceFinder(true, OptionalLong.empty(), "", stage)
                        .offsets(view, request.getOffset(), false);
        while (parked.size() < ORDERS_PER_REQUEST && all.hasNext()) {
            parked.add(all.next());
        }
        // A retry after an outage must not refund shipped orders along the way.
        boolean retries = order == Order.RETRY || order == Order.RETRY_LATEST;
        long listBytes = 0;
        for (long offset : parked) {
            if (listBytes > PipelineOperations.LIST_BYTES_PER_REQUEST
                    || (response.getChanged() >= ORDERS_WHILE_CROWDED && writer.view.isCrowded())) {
                response.setNext(offset);
                return;
            }
            InstanceView instance = view.instance(offset);
            listBytes += instance == null ? 0 : instance.listBytes();
            if (instance != null
                    && (stage.isEmpty() || instance.isAt(stage, true))
                    && !(retries && instance.isUndecided())
                    && step(order, instance) instanceof PipelineOutcome.Unfit(String reason, _)) {
                if (response.getUnfit() == 0) {
                    response.setUnfitReason(name(offset) + ": " + reason);
                }
                response.setUnfit(response.getUnfit() + 1);
            }
        }
        if (parked.size() == ORDERS_PER_REQUEST) {
            response.setNext(parked.getLast() + 1);
        }
    }

    private boolean isRepeated(Order order, InstanceView instance) {
        return switch (order) {
            case RETRY, RETRY_LATEST -> false;
            case RERUN, RERUN_LATEST -> instance.run() != request.getRun();
            case REDRIVE ->
                    instance.phase() != InstancePhase.DEAD_LETTERED
                            && instance.notes().stream()
                                    .anyMatch(note -> note.kind() == TimelineNote.Kind.REDRIVEN);
            case CANCEL -> instance.phase() == InstancePhase.CANCELLED;
            case COMPENSATE ->
                    instance.isCancelling()
                            || (instance.phase() == InstancePhase.CANCELLED
                                    && !instance.canCompensate());
        };
    }

    /** Returns null if the instance has the order already. */
    private @Nullable PipelineOutcome step(Order order, InstanceView instance) {
        // Where nothing can be undone, no stage is tried again only to learn its outcome.
        boolean ends = order == Order.COMPENSATE && isSafe() && !instance.mayBeUndone();
        Order given = ends ? Order.CANCEL : order;
        return isRepeated(given, instance) ? null : step(given, instance.offset());
    }

    private PipelineOutcome step(Order order, long offset) {
        OrderGiven given = new OrderGiven(order, id(), offset, request.getStage(), who);
        PipelineOutcome unfit =
                isSafe()
                        ? CallRepetition.ofOlderAnswers(
                                view.pipeline, given, name -> writer.metadata().pipeline(name))
                        : null;
        return unfit != null ? unfit : step(given);
    }

    private PipelineOutcome step(PipelineInput input) {
        PipelineOutcome outcome = writer.step(input);
        writer.limit();
        if (outcome instanceof PipelineOutcome.Accepted) {
            response.setChanged(response.getChanged() + 1);
        }
        return outcome;
    }

    private ObjectId id() {
        return new ObjectId(request.getAt().getPipeline());
    }

    private String name(long offset) {
        return view.name() + " " + writer.partition.place().index() + "/" + offset;
    }

    private static @Nullable Failure failure(Refusal refusal, String instance, String stage) {
        return switch (refusal) {
            case UNKNOWN_INSTANCE ->
                    Failures.of(ErrorCode.UNKNOWN_INSTANCE, "there is no instance " + instance);
            case UNKNOWN_STAGE ->
                    Failures.of(
                            ErrorCode.UNKNOWN_STAGE,
                            "the revision of " + instance + " has no stage " + Names.quoted(stage));
            case NOT_PARKED -> null; // a retry whose answer was lost is repeated
            case ENDED -> Failures.of(ErrorCode.INSTANCE_STATE, instance + " has ended already");
            case OPEN ->
                    Failures.of(
                            ErrorCode.INSTANCE_STATE,
                            instance
                                    + " is open; cancel it before a rerun"
                                    + (stage.isEmpty()
                                            ? ""
                                            : ", with --abandon if the earlier stages must stay done"));
            case TRUNCATED ->
                    Failures.builder(
                                    ErrorCode.INSTANCE_STATE,
                                    "the event of "
                                            + instance
                                            + " is larger than 1 MiB and came before feature level 13; the instance can only be cancelled")
                            .setAdvice(
                                    "Cancel the instance. At feature level 13 (hadron cluster upgrade), publish the event again.")
                            .build();
        };
    }
}
