package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.DefiniteTaskResult;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.PipelineOutcome;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.state.WorkflowTaskInputs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Only a result and a reject say whether a stage had its effect. */
class UnknownOutcomeTest {
    private static final String CHARGE = "charge out=paid";
    private static final String REFUND = "refund on=ship needs=charge.paid";
    private static final DefiniteTaskResult PAID =
            new DefiniteTaskResult.Done(
                    0, List.of(new PipelineEntry.Piece(0, null, 5)), List.of(Rig.bytes("found")));

    private FlowRig rig = FlowRig.safeguarded(false, CHARGE, "ship after=charge", REFUND);

    @Test
    void aCancelTriesAnUnknownChargeAgainAndRefundsIt() {
        rig.lose("charge", 1);
        rig.give(Order.COMPENSATE, 0, "");
        assertThat(rig.lose("charge", 1).detail().cancelling()).isTrue();
        rig.run("charge", 1);
        assertThat(rig.run("refund")).containsExactly("paid0");
        rig.expect(0, "CANCELLED: DONE STOPPED DONE");
    }

    @Test
    void aCancelledChargeThatStaysUnknownIsParkedUntilItIsResolved() {
        rig.lose("charge", 1);
        rig.give(Order.COMPENSATE, 0, "");
        rig.lose("charge", 2);
        rig.expect(0, "PARKED: PARKED PENDING PENDING");
        assertThat(rig.view().uncertain("charge")).isOne();
        rig.resolve("charge", -1, PAID);
        assertThat(rig.resolve("charge", -1, PAID)).isEqualTo(new PipelineOutcome.Applied(false));
        assertThat(rig.resolve("charge", -1, new DefiniteTaskResult.Rejected("no")))
                .isInstanceOf(PipelineOutcome.Unfit.class);
        assertThat(rig.run("refund")).containsExactly("found");
        assertThat(rig.view().uncertain("charge")).isZero();
    }

    @Test
    void aRejectEndsTheDoubt() {
        rig.lose("charge", 1);
        rig.give(Order.COMPENSATE, 0, "");
        rig.reject(rig.task("charge"));
        rig.expect(0, "CANCELLED: STOPPED STOPPED SKIPPED");
    }

    @Test
    void aRetryDoesNotEndTheDoubt() {
        rig.lose("charge", 3);
        rig.define(10, false, "ship after=charge", CHARGE, REFUND);
        rig.give(Order.RETRY_LATEST, 0, "");
        rig.give(Order.COMPENSATE, 0, "");
        rig.expect(0, "RUNNING: PENDING READY PENDING");
    }

    @Test
    void aRevisionMayNotRenameAnUnknownCharge() {
        rig.lose("charge", 3);
        rig.define(10, false, "pay out=paid");
        assertThat(rig.give(Order.RETRY_LATEST, 0, "")).contains("charge may have had its effect");
    }

    @Test
    void aRedriveKeepsTheKeyAndTheDoubt() {
        rig = FlowRig.safeguarded(true, CHARGE, "ship after=charge", REFUND);
        rig.lose("charge", 3);
        rig.expect(0, "DEAD_LETTERED: PENDING PENDING PENDING");
        rig.give(Order.REDRIVE, 0, "");
        rig.give(Order.COMPENSATE, 0, "");
        assertThat(rig.task("charge").run()).isOne();
    }

    @Test
    void aChargeWhoseTakeWasNeverLoggedIsNotForgotten() {
        rig.pushed("charge");
        rig.failOver();
        rig.give(Order.COMPENSATE, 0, "");
        rig.expect(0, "RUNNING: READY PENDING PENDING");
    }

    @Test
    void aChargeThatNoWorkerBeganIsStopped() {
        AssignedTask task = rig.pushed("charge");
        rig.give(Order.COMPENSATE, 0, "");
        assertThat(rig.accepts(new PipelineInput.TakeDurably(task.worker(), task.token())))
                .isFalse();
        rig.expect(0, "CANCELLED: STOPPED STOPPED SKIPPED");
    }

    @Test
    void theCauseNamesAnUnknownShipmentButNotARejectedOne() {
        rig.run("charge", 1);
        rig.lose("ship", 3);
        assertThat(rig.task("refund").detail().cause().doubt())
                .isEqualTo(new WorkflowTaskInputs.Doubt("ship", -1, 1));
        rig.trigger(2);
        rig.run("charge", 1);
        rig.lose("ship", 2);
        rig.reject(rig.task("ship"));
        assertThat(rig.task("refund").detail().cause().doubt()).isNull();
    }

    @Test
    void aParkedShipmentHoldsItsRefundAndItsDeadLetter() {
        rig = FlowRig.safeguarded(true, "ship parks", "mail", "refund on=ship,mail");
        rig.lose("ship", 3);
        rig.reject(rig.task("mail"));
        rig.expect(0, "PARKED: PARKED FAILED PENDING");
        rig.resolve("ship", -1, new DefiniteTaskResult.Rejected("not in the books"));
        rig.expect(0, "RUNNING: FAILED FAILED READY");
    }

    @Test
    void aLateResultEndsAParkedShipment() {
        rig = FlowRig.safeguarded(false, "ship parks", "refund on=ship");
        rig.lose("ship", 2);
        AssignedTask last = rig.task("ship");
        rig.take(last);
        rig.tick(Rig.TIMEOUT_MS);
        rig.expect(0, "PARKED: PARKED PENDING");
        rig.done(rig.resumed(last));
        rig.expect(0, "DONE: DONE SKIPPED");
    }

    @Test
    void anItemIsResolvedByItsIndex() {
        rig =
                FlowRig.safeguarded(
                        false,
                        "split out=items*",
                        "pay each=split.items out=paid parks",
                        "sum needs=pay.paid");
        rig.run("split", 1);
        rig.lose("pay", 3);
        assertThat(rig.resolve("pay", -1, PAID)).isInstanceOf(PipelineOutcome.Unfit.class);
        rig.resolve("pay", 0, PAID);
        assertThat(rig.run("sum")).containsExactly("found");
    }

    @Test
    void aResolvedInstanceWaitsForAFreePlace() {
        rig.lose("charge", 3);
        rig.define(1, false, CHARGE, "ship after=charge", REFUND);
        rig.trigger(2);
        rig.resolve("charge", -1, PAID);
        rig.expect(0, "QUEUED: DONE PENDING PENDING");
    }

    @Test
    void aCancelWaitsForAStageThatParksEvenWithoutACompensation() {
        rig = FlowRig.safeguarded(false, "charge parks", "ship after=charge");
        AssignedTask task = rig.pushed("charge");
        rig.give(Order.COMPENSATE, 0, "");
        rig.done(task);
        rig.expect(0, "CANCELLED: DONE STOPPED");
    }

    @Test
    void aRerunOfTheRefundNamesTheRunOfTheUnknownShipment() {
        rig.run("charge", 1);
        rig.lose("ship", 3);
        rig.run("refund");
        rig.give(Order.RERUN, 0, "refund");
        assertThat(rig.task("refund").detail().cause().doubt().run()).isOne();
    }

    @Test
    void theCauseNamesAnUnknownShipmentAfterARedrive() {
        rig = FlowRig.safeguarded(true, "ship", "mail after=ship", "refund on=mail");
        rig.lose("ship", 3);
        rig.give(Order.REDRIVE, 0, "");
        rig.give(Order.COMPENSATE, 0, "");
        assertThat(rig.task("refund").detail().cause().doubt().stage()).isEqualTo("ship");
    }

    @Test
    void aCancelAsksForTheOutcomeWithoutTheBackOff() {
        rig.fail(rig.task("charge"), new RetryChoice.After(3_600_000));
        rig.give(Order.COMPENSATE, 0, "");
        assertThat(rig.task("charge").attempt()).isEqualTo(2);
    }
}
