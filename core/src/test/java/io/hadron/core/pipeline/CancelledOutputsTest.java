package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.EndRules;
import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineRules;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Without a compensation, a timeout or a cancelling event still drops no invoice of a charge. */
class CancelledOutputsTest {
    private static final String CHARGE = "charge out=invoice!";

    private static FlowRig begun(PipelineRules rules, String charge) {
        FlowRig rig = FlowRig.with(rules, false, charge, "month after=charge sleeps");
        var end = new EndRules(List.of(), null, null, Duration.ofDays(1));
        rig.define(rig.view().graph().spec().with(end, null, false));
        rig.trigger(1);
        return rig;
    }

    @Test
    void aFirstAttemptThatOutlivesItsLeaderPublishesItsOutput() {
        FlowRig rig = begun(PipelineRules.SAFE_DEFAULTS, CHARGE);
        AssignedTask charge = rig.pushed("charge");
        rig.failOver();

        rig.give(Order.COMPENSATE, 0, "");
        rig.done(rig.resumed(charge), 1);

        rig.expect(0, "CANCELLED: DONE STOPPED");
        assertThat(rig.machine.view().hasOutputs()).isTrue();
    }

    @Test
    void anUnknownOutcomeIsAskedForAgainAndThenParked() {
        FlowRig rig = begun(PipelineRules.SAFE_DEFAULTS, CHARGE);
        rig.lose("charge", 1);

        rig.give(Order.COMPENSATE, 0, "");

        assertThat(rig.lose("charge", 2).detail().cancelling()).isTrue();
        rig.expect(0, "PARKED: PARKED PENDING");
    }

    @Test
    void nothingWaitsBelowTheLevelOrForAStageThatPublishesNothing() {
        for (FlowRig rig :
                List.of(
                        begun(PipelineRules.HANDLERS, CHARGE),
                        begun(PipelineRules.SAFE_DEFAULTS, "charge out=invoice"))) {
            rig.lose("charge", 1);
            rig.give(Order.COMPENSATE, 0, "");
            assertThat(rig.instance(0).phase().isEnded()).isTrue();
        }
    }
}
