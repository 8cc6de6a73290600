package io.hadron.simulation.workflow;

import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.client.Surroundings;
import io.hadron.simulation.workflow.model.ModelInstance;
import io.hadron.simulation.workflow.model.WorkflowModel;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gives random orders while the faults last, and then helps all instances to their end. */
final class WorkflowOperator {
    private static final List<PipelineOrder> RETRIES =
            List.of(PipelineOrder.ORDER_RETRY, PipelineOrder.ORDER_RETRY_LATEST);
    private static final List<PipelineOrder> RERUNS =
            List.of(PipelineOrder.ORDER_RERUN, PipelineOrder.ORDER_RERUN_LATEST);

    private final Surroundings around;
    private final Dice dice;
    private final WorkflowModel model;
    private final PipelineAt at;
    private final double pauses;
    private @Nullable PipelineLink link;

    WorkflowOperator(Surroundings around, Dice dice, WorkflowModel model, PipelineAt at) {
        this.around = around;
        this.dice = dice;
        this.model = model;
        this.at = at;
        this.pauses = dice.pick(List.of(0.0, 0.0, 0.2));
    }

    void interfere() {
        if (dice.chance(model.isPaused() ? 0.5 : pauses)) {
            send(
                    request(
                            model.isPaused()
                                    ? PipelineOrder.ORDER_RESUME
                                    : PipelineOrder.ORDER_PAUSE));
        }
        List<ModelInstance> choices = dice.chance(0.6) ? model.open() : model.instances();
        if (choices.isEmpty()) {
            return;
        }
        ModelInstance instance = dice.pick(choices);
        String stage = dice.chance(0.5) ? "" : dice.pick(instance.spec().stages()).name();
        if (instance.phase().isEnded()) {
            send(request(dice.pick(RERUNS), instance).setStage(stage));
        } else if (instance.has(StageState.PARKED) && dice.chance(0.75)) {
            send(
                    request(dice.pick(RETRIES), instance)
                            .setStage(stage)
                            .setAllParked(dice.chance(0.2)));
        } else if (dice.chance(0.6)) {
            send(
                    request(
                            dice.chance(0.8)
                                    ? PipelineOrder.ORDER_COMPENSATE
                                    : PipelineOrder.ORDER_CANCEL,
                            instance));
        }
    }

    /** A wait whose event is in the input gets no second one, which would hide a loss. */
    void tidy(Customers customers) {
        if (model.isPaused()) {
            send(request(PipelineOrder.ORDER_RESUME));
        }
        for (ModelInstance instance : model.open()) {
            List<StageSpec> waits = new ArrayList<>(instance.waits().in(StageState.PARKED));
            if (instance.key().isEmpty() && !waits.isEmpty()) {
                send(request(PipelineOrder.ORDER_CANCEL, instance));
                continue;
            }
            instance.waits().in(StageState.WAITING).stream()
                    .filter(stage -> await(stage).timeout() == null)
                    .forEach(waits::add);
            waits.removeIf(instance.waits()::isServed);
            waits.forEach(stage -> customers.reply(await(stage), instance.key()));
            if (waits.isEmpty() && instance.has(StageState.PARKED)) {
                send(request(PipelineOrder.ORDER_RETRY, instance));
            }
        }
    }

    private static StageSpec.Await await(StageSpec stage) {
        return Objects.requireNonNull(stage.await());
    }

    private PipelineOrderRequest.Builder request(PipelineOrder order) {
        return PipelineOrderRequest.newBuilder().setAt(at).setOrder(order);
    }

    private PipelineOrderRequest.Builder request(PipelineOrder order, ModelInstance instance) {
        return request(order).setOffset(instance.offset()).setRun(instance.run());
    }

    private void send(PipelineOrderRequest.Builder request) {
        if (link == null || !link.isUsable()) {
            link = around.connectToPipeline(at.getGroup(), (_, _) -> {});
        }
        if (link != null) {
            link.order(request.build(), _ -> {});
        }
    }
}
