package io.hadron.core.pipeline.decide;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.pipeline.decide.PipelineOutcome.Refusal;
import io.hadron.core.pipeline.decide.PipelineOutcome.Unfit;
import io.hadron.core.pipeline.model.CallAddress;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineEntry.Ordered;
import io.hadron.core.pipeline.model.PipelineEntry.PauseChanged;
import io.hadron.core.pipeline.state.OpenLogRecord;
import io.hadron.core.pipeline.state.OrderApplier;
import io.hadron.core.pipeline.state.PackedInstance;
import io.hadron.core.pipeline.state.PartitionPipeline;
import io.hadron.core.pipeline.state.PipelineInstance;
import io.hadron.core.pipeline.state.PipelineState;
import io.hadron.core.pipeline.state.RevisionChange;
import io.hadron.core.pipeline.state.StageRun;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Accepts or refuses the orders of operators. */
record OrderDecider(
        PipelineState state, OpenLogRecord record, MachineClock clock, AttemptDecider attempts) {

    void pause(PipelineInput.SetPaused input) {
        if (state.require(input.pipeline()).isPaused() != input.paused()) {
            record.decide(new PauseChanged(input.pipeline(), input.paused()));
        }
    }

    PipelineStep order(PipelineInput.OrderGiven input) {
        PartitionPipeline pipeline = state.require(input.pipeline());
        PipelineInstance found = pipeline.instances.get(input.offset());
        if (found == null) {
            return PipelineStep.refused(Refusal.UNKNOWN_INSTANCE);
        }
        PipelineInstance instance = PackedInstance.readable(found);
        Order order =
                input.order() == Order.COMPENSATE && !instance.canCompensate()
                        ? Order.CANCEL
                        : input.order();
        OptionalInt stage = OptionalInt.empty();
        if (!input.stage().isEmpty()) {
            int index = instance.graph().spec().stageIndex(input.stage());
            if (index < 0) {
                return PipelineStep.refused(Refusal.UNKNOWN_STAGE);
            }
            stage = OptionalInt.of(index);
        }
        Refusal refusal = refusal(order, instance, stage);
        if (refusal != null) {
            return PipelineStep.refused(refusal);
        }
        Unfit misfit = misfit(pipeline, order, instance, stage);
        if (misfit != null) {
            return PipelineStep.of(misfit);
        }
        if (order == Order.COMPENSATE) {
            if (instance.requireFlow().isCancelling()) {
                return PipelineStep.ACCEPTED;
            }
            attempts.presumeTaken(instance);
        }
        record.decide(
                new Ordered(
                        order,
                        input.pipeline(),
                        input.offset(),
                        stage,
                        clock.nowMs(),
                        input.who()));
        return PipelineStep.ACCEPTED;
    }

    private static @Nullable Refusal refusal(
            Order order, PipelineInstance instance, OptionalInt stage) {
        if (instance.isTruncated() && order != Order.CANCEL) {
            return Refusal.TRUNCATED;
        }
        return switch (order) {
            case RETRY, RETRY_LATEST -> instance.isParked(stage) ? null : Refusal.NOT_PARKED;
            case CANCEL, COMPENSATE -> instance.phase().isEnded() ? Refusal.ENDED : null;
            case RERUN, RERUN_LATEST -> instance.phase().isEnded() ? null : Refusal.OPEN;
            case REDRIVE ->
                    instance.phase() == InstancePhase.DEAD_LETTERED
                            ? null
                            : instance.phase().isEnded() ? Refusal.ENDED : Refusal.OPEN;
        };
    }

    private static @Nullable Unfit misfit(
            PartitionPipeline pipeline, Order order, PipelineInstance instance, OptionalInt stage) {
        CallAddress caller = instance.caller();
        if (order == Order.REDRIVE && caller != null) {
            return new Unfit(
                    "its caller "
                            + caller.pipeline()
                            + " "
                            + caller.partition()
                            + "/"
                            + caller.offset()
                            + " has been told of the failure, and may have gone on. Retry or redrive the first caller instead, which starts a new child");
        }
        if (order == Order.RETRY || order == Order.RETRY_LATEST) {
            List<StageRun> parked =
                    instance.tasks().stream()
                            .filter(task ->
                                    task.state() == StageRun.State.PARKED
                                            && stage.orElse(task.stage()) == task.stage())
                            .toList();
            if (!parked.isEmpty()
                    && parked.stream()
                            .allMatch(task ->
                                    !task.hasResult() && task.childRenewals().isUnknown())) {
                return CallRepetition.ofRetry(pipeline, parked.getFirst());
            }
        }
        if (order.takesEnded()) {
            long keyCheck = instance.flow() == null ? 0 : instance.flow().keyCheck;
            if (pipeline.graph().spec().unique()
                    && pipeline.keys.isOpen(instance.keyHash, keyCheck)) {
                return new Unfit("another instance of its key is open");
            }
            PipelineSpec newest =
                    pipeline.rules().guessesNoUndoing() ? pipeline.graph().spec() : null;
            String misfit =
                    stage.isEmpty()
                            ? null
                            : new RerunCheck(instance, instance.graph(), newest, caller != null)
                                    .misfit(stage.getAsInt());
            if (misfit != null) {
                return new Unfit(misfit);
            }
        }
        if (!order.isLatest()) {
            return null;
        }
        RevisionChange change = new RevisionChange(instance, instance.graph(), pipeline.graph());
        BitSet anew = OrderApplier.anew(instance, order, stage);
        for (StageRun task : order.isRerun() ? List.<StageRun>of() : instance.tasks()) {
            if (anew.get(task.stage())
                    && !task.hasResult()
                    && (task.needsOutcome() || !task.childRenewals().isEmpty())
                    && !change.keepsPlace(task.stage())) {
                return new Unfit(
                        "the stage "
                                + task.spec().name()
                                + " may have had its effect, and revision "
                                + pipeline.graph().revision()
                                + " removes or moves it; resolve it first");
            }
        }
        String difference =
                change.misfit(anew, OrderApplier.restartedLoops(instance, order, stage));
        return difference == null ? null : new Unfit(difference, true);
    }
}
