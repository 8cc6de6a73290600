package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.state.PendingOutput;
import org.junit.jupiter.api.Test;

/** Nothing but a plain cancel ends an instance before a compensation that is due. */
class DueCompensationTest {
    @Test
    void aDeadLetterWaitsForTheRefundOfAParallelStage() {
        FlowRig rig = FlowRig.safeguarded(true, "mail", "ship", "refund on=ship");
        rig.reject(rig.task("mail"));
        rig.reject(rig.task("ship"));
        rig.expect(0, "RUNNING: PARKED FAILED READY");
        rig.run("refund");
        rig.expect(0, "DEAD_LETTERED: PENDING FAILED DONE");
        assertThat(
                        rig.machine
                                .view()
                                .lanes()
                                .getFirst()
                                .batches()
                                .iterator()
                                .next()
                                .outputs()
                                .getFirst()
                                .letter())
                .isEqualTo(new PendingOutput.Letter("mail", 1, "no"));
    }

    @Test
    void aRefundThatFailsIsNoDeadLetter() {
        FlowRig rig = FlowRig.safeguarded(true, "ship", "refund on=ship");
        rig.reject(rig.task("ship"));
        rig.reject(rig.task("refund"));
        rig.expect(0, "PARKED: FAILED PARKED");
    }

    @Test
    void anAlertDoesNotStopARefundThatIsDue() {
        FlowRig rig =
                FlowRig.safeguarded(
                        false,
                        "ship",
                        "charge",
                        "refund on=ship after=charge",
                        "alert on=ship,refund");
        rig.reject(rig.task("ship"));
        rig.run("charge");
        rig.run("refund");
        rig.expect(0, "RUNNING: FAILED DONE DONE READY");
    }

    @Test
    void aRefundThatLacksItsCouponIsParkedAndRunsOnARetry() {
        FlowRig rig =
                FlowRig.safeguarded(
                        false,
                        "charge out=paid,coupon?",
                        "ship after=charge",
                        "refund on=ship needs=charge.paid,charge.coupon",
                        "apology on=ship");
        rig.run("charge", 1, -1);
        rig.reject(rig.task("ship"));
        rig.run("apology");
        rig.expect(0, "PARKED: DONE FAILED PARKED DONE");
        rig.give(Order.RETRY, 0, "");
        assertThat(rig.run("refund")).containsExactly("paid0");
        rig.expect(0, "COMPENSATED: DONE FAILED DONE DONE");
    }

    @Test
    void theRefundOfTheOtherBranchIsSkipped() {
        FlowRig rig =
                FlowRig.safeguarded(
                        false,
                        "charge out=sum,card?,cash?",
                        "ship after=charge",
                        "card on=ship needs=charge.sum,charge.card",
                        "cash on=ship needs=charge.sum,charge.cash");
        rig.run("charge", 1, 1, -1);
        rig.reject(rig.task("ship"));
        rig.run("card");
        rig.expect(0, "COMPENSATED: DONE FAILED DONE SKIPPED");
    }

    @Test
    void aRefundThatOnlyUsesTheCouponRunsWithoutIt() {
        FlowRig rig =
                FlowRig.safeguarded(
                        false,
                        "charge out=paid,coupon?",
                        "ship after=charge",
                        "refund on=ship needs=charge.paid uses=charge.coupon");
        rig.run("charge", 1, -1);
        rig.reject(rig.task("ship"));
        assertThat(rig.task("refund").detail().counts()).containsExactly(1, -1);
    }

    @Test
    void aChargeWhoseRefundLacksItsCouponIsNoDeadLetter() {
        FlowRig rig =
                FlowRig.safeguarded(
                        true,
                        "charge out=paid,coupon?",
                        "ship after=charge",
                        "refund on=ship needs=charge.paid,charge.coupon",
                        "mail");
        rig.run("charge", 1, -1);
        rig.reject(rig.task("ship"));
        rig.reject(rig.task("mail"));
        rig.expect(0, "PARKED: DONE PARKED PENDING PARKED");
    }
}
