package io.hadron.simulation.client;

import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.history.Observation.InstanceOrdered;
import io.hadron.history.Observation.OrderKind;
import io.hadron.history.Observation.Step;
import io.hadron.history.Outcome;
import io.hadron.history.Span;
import io.hadron.proto.wire.InstanceRow;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.simulation.broker.PipelineLink;
import io.hadron.simulation.world.Dice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operator who looks at instances, retries, cancels and reruns them, and pauses the pipeline.
 */
public final class SimPipelineOperator {
    /** No order is on its way for longer than this. */
    private static final int LATEST_ARRIVAL_MS = 1_000;

    private final Surroundings around;
    private final Dice dice;
    private final PipelineAt at;

    /** In other runs parked instances stay, and their payloads must move. */
    private final boolean tendsParked;

    private @Nullable PipelineLink link;
    private long pausedMs = -1;
    private long newest;
    private boolean behaving;
    private boolean retriesAll;

    public SimPipelineOperator(Surroundings around, PipelineAt at) {
        this.around = around;
        this.dice = around.dice();
        this.at = at;
        this.tendsParked = dice.chance(0.5);
        around.after(1, this::work);
    }

    /** From now on, only resumes the pipeline. */
    public void behave() {
        behaving = true;
    }

    /** From now on, retries all parked instances. */
    public void retryParked() {
        retriesAll = true;
    }

    private void work() {
        around.after(dice.between(50, 400), this::work);
        if (link == null || !link.isUsable()) {
            link = around.connectToPipeline(at.getGroup(), (_, _) -> {});
        }
        PipelineLink to = link;
        if (to == null) {
            return;
        }
        long now = around.now();
        if (retriesAll || (!behaving && tendsParked && dice.chance(0.03))) {
            order(to, OrderKind.RETRY, new Step(-1, 0, ""));
        }
        if (!behaving && dice.chance(0.04)) {
            pausedMs = now;
            to.order(request(PipelineOrder.ORDER_PAUSE).build(), _ -> {});
        } else if (pausedMs >= 0) {
            to.order(
                    request(PipelineOrder.ORDER_RESUME).build(),
                    _ -> pausedMs = now - pausedMs > LATEST_ARRIVAL_MS ? -1 : pausedMs);
        }
        if (!behaving) {
            boolean parked = tendsParked && dice.chance(0.4);
            to.instances(
                    InstancesRequest.newBuilder()
                            .setAt(at)
                            .setParked(parked)
                            .setFrom(parked ? 0 : Math.max(0, newest - 20))
                            .build(),
                    response -> choose(to, response.getInstancesList()));
        }
    }

    private void choose(PipelineLink to, List<InstanceRow> rows) {
        if (behaving || rows.isEmpty()) {
            return;
        }
        newest = Math.max(newest, rows.getLast().getOffset());
        InstanceRow row = dice.pick(rows);
        InstancePhase phase = InstancePhase.valueOf(row.getPhase());
        OrderKind kind =
                phase.isEnded()
                        ? OrderKind.RERUN
                        : phase == InstancePhase.PARKED && dice.chance(0.8)
                                ? OrderKind.RETRY
                                : OrderKind.CANCEL;
        String stage =
                kind == OrderKind.CANCEL || dice.chance(0.5)
                        ? ""
                        : dice.pick(row.getStagesList()).getName();
        order(to, kind, new Step(row.getOffset(), row.getRun(), stage));
    }

    private void order(PipelineLink to, OrderKind kind, Step step) {
        long start = around.now();
        around.history().add(new InstanceOrdered(kind, step, new Span(start, start), Outcome.INFO));
        PipelineOrder order =
                switch (kind) {
                    case RETRY -> PipelineOrder.ORDER_RETRY;
                    case CANCEL -> PipelineOrder.ORDER_CANCEL;
                    case RERUN -> PipelineOrder.ORDER_RERUN;
                };
        to.order(
                request(order)
                        .setAllParked(step.offset() < 0)
                        .setOffset(Math.max(0, step.offset()))
                        .setRun(step.run())
                        .setStage(step.stage())
                        .build(),
                response -> {
                    if (response.getChanged() > 0) {
                        around.history()
                                .add(
                                        new InstanceOrdered(
                                                kind,
                                                step,
                                                new Span(start, around.now()),
                                                Outcome.OK));
                    }
                });
    }

    private PipelineOrderRequest.Builder request(PipelineOrder order) {
        return PipelineOrderRequest.newBuilder().setAt(at).setOrder(order);
    }
}
