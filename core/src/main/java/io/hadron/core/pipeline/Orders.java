package io.hadron.core.pipeline;

import io.hadron.core.machine.MachineClock;
import io.hadron.core.pipeline.PipelineEntry.Order;
import io.hadron.core.pipeline.PipelineEntry.Ordered;
import io.hadron.core.pipeline.PipelineEntry.PauseChanged;
import io.hadron.core.pipeline.PipelineOutcome.Refusal;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Accepts or refuses the orders of operators. */
final class Orders {
    private final PipelineState state;
    private final OpenRecord record;
    private final MachineClock clock;

    Orders(PipelineState state, OpenRecord record, MachineClock clock) {
        this.state = state;
        this.record = record;
        this.clock = clock;
    }

    void pause(PipelineInput.SetPaused input) {
        if (state.require(input.pipeline()).paused != input.paused()) {
            record.decide(new PauseChanged(input.pipeline(), input.paused()));
        }
    }

    PipelineStep order(PipelineInput.OrderGiven input) {
        Instance instance = state.require(input.pipeline()).instances.all.get(input.offset());
        if (instance == null) {
            return PipelineStep.refused(Refusal.UNKNOWN_INSTANCE);
        }
        OptionalInt stage = OptionalInt.empty();
        if (!input.stage().isEmpty()) {
            int index = instance.graph.spec().stageIndex(input.stage());
            if (index < 0) {
                return PipelineStep.refused(Refusal.UNKNOWN_STAGE);
            }
            stage = OptionalInt.of(index);
        }
        Refusal refusal = refusal(input.order(), instance, stage);
        if (refusal != null) {
            return PipelineStep.refused(refusal);
        }
        record.decide(
                new Ordered(
                        input.order(),
                        input.pipeline(),
                        input.offset(),
                        stage,
                        clock.nowMs(),
                        input.who()));
        return PipelineStep.ACCEPTED;
    }

    private static @Nullable Refusal refusal(Order order, Instance instance, OptionalInt stage) {
        if (instance.truncated && order != Order.CANCEL) {
            return Refusal.TRUNCATED;
        }
        return switch (order) {
            case RETRY -> instance.isParked(stage) ? null : Refusal.NOT_PARKED;
            case CANCEL -> instance.phase.isEnded() ? Refusal.ENDED : null;
            case RERUN -> instance.phase.isEnded() ? null : Refusal.OPEN;
        };
    }
}
