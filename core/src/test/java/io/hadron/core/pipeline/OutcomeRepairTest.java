package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.DefiniteTaskResult;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Unknown outcomes under a newer revision, and in a rerun. */
class OutcomeRepairTest {
    @Test
    void aRetriedStageWaitsForAnApprovalThatIsNoLongerSkipped() {
        FlowRig rig = withStricterApproval("charge after=approval");
        assertThat(rig.give(Order.RETRY_LATEST, 0, "")).isEmpty();
        rig.expect(0, "WAITING: DONE WAITING PENDING");
    }

    @Test
    void anOutcomeThatMustBeKnownDoesNotMoveBehindAnApproval() {
        FlowRig rig = withStricterApproval("charge after=approval parks");
        assertThat(rig.give(Order.RETRY_LATEST, 0, "")).endsWith("resolve it first");
    }

    private static FlowRig withStricterApproval(String charge) {
        FlowRig rig = FlowRig.safeguarded(false, FlowRig.ORDER[0], FlowRig.ORDER[1], charge);
        rig.run("fraud", -1);
        rig.lose("charge", 3);
        rig.define(10, false, FlowRig.ORDER[0], "approval after=fraud await=approved", charge);
        return rig;
    }

    @Test
    void aHeldLetterStaysIfItsStageNowParksUnknownOutcomes() {
        FlowRig rig = FlowRig.safeguarded(true, "tip", "ship", "refund on=ship");
        rig.reject(rig.task("ship"));
        rig.reject(rig.task("refund"));
        rig.lose("tip", 3);
        rig.define(10, true, "tip parks", "ship", "refund on=ship");
        rig.give(Order.RETRY_LATEST, 0, "refund");
        rig.run("refund");
        rig.expect(0, "PARKED: PARKED FAILED DONE");
    }

    @Test
    void aResolvedStageOfAnEarlierRunLearnsThePlaceOfItsOutput() {
        FlowRig rig =
                FlowRig.safeguarded(
                        false, "ship out=label!", "ask out=yes?", "refund on=ship needs=ask.yes");
        rig.lose("ship", 3);
        rig.run("ask", 1);
        rig.run("refund");
        rig.give(Order.RERUN, 0, "ask");
        rig.run("ask", -1);
        rig.expect(0, "PARKED: PARKED DONE PENDING");
        rig.resolve(
                "ship",
                -1,
                new DefiniteTaskResult.Done(
                        0,
                        List.of(new PipelineEntry.Piece(0, Rig.TARGET, 1)),
                        List.of(Rig.bytes("x"))));
        rig.placeAll();
        assertThat(rig.instance(0).values(0, 0).getFirst().offset()).isEqualTo(40);
    }
}
