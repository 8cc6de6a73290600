package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineRules;
import org.junit.jupiter.api.Test;

/** A cancellation neither keeps the money nor refunds a shipment, unless somebody has decided. */
class UncalledCompensationTest {
    private static final String CHARGE = "charge out=paid";
    private static final String SHIP = "ship after=charge";
    private static final String NOTIFY = "notify after=ship";
    private static final String REFUND = "refund on=ship needs=charge.paid";

    private static FlowRig begun(String... stages) {
        FlowRig rig = FlowRig.with(PipelineRules.SAFE_DEFAULTS, false, stages);
        rig.trigger(1);
        return rig;
    }

    private static FlowRig cancelledAfterShip(FlowRig rig, int... outputsOfCharge) {
        rig.run("charge", outputsOfCharge);
        rig.run("ship");
        rig.give(Order.COMPENSATE, 0, "");
        return rig;
    }

    @Test
    void aRetryRunsTheRefundAndOutlastsItsFailure() {
        FlowRig rig = cancelledAfterShip(begun(CHARGE, SHIP, NOTIFY, REFUND), 1);
        rig.expect(0, "PARKED: DONE DONE STOPPED PARKED");
        assertThat(rig.instance(0).isUndecided()).isTrue();
        assertThat(rig.instance(0).notes().getLast().text())
                .contains("stopped notify, which refund does not list", "undoes charge");

        rig.failOver();
        rig.give(Order.RETRY, 0, "");
        rig.reject(rig.task("refund"));
        assertThat(rig.instance(0).isUndecided()).isFalse();

        rig.give(Order.RETRY, 0, "");
        assertThat(rig.run("refund")).containsExactly("paid0");
        rig.expect(0, "CANCELLED: DONE DONE STOPPED DONE");
    }

    @Test
    void belowTheLevelTheInstanceEnds() {
        FlowRig rig = FlowRig.with(PipelineRules.HANDLERS, false, CHARGE, SHIP, NOTIFY, REFUND);
        rig.trigger(1);
        cancelledAfterShip(rig, 1).expect(0, "CANCELLED: DONE DONE STOPPED SKIPPED");
    }

    @Test
    void anOpenWaitAndARefundWithoutEdgesAreNoException() {
        FlowRig rig = begun("charge", SHIP, "arrival after=ship await=arrived", "refund on=ship");
        cancelledAfterShip(rig).expect(0, "PARKED: DONE DONE STOPPED PARKED");
    }

    @Test
    void aCalledRefundLeavesNothingToDecide() {
        FlowRig rig =
                begun("check", "charge after=check out=paid", SHIP, REFUND, "sorry on=charge");
        rig.run("check");
        rig.run("charge", 1);
        rig.give(Order.COMPENSATE, 0, "");
        rig.run("refund");
        rig.expect(0, "CANCELLED: DONE DONE STOPPED DONE SKIPPED");
    }

    @Test
    void onlyTheRefundOfTheChosenBranchIsOffered() {
        FlowRig rig =
                begun(
                        "charge out=sum,card?,cash?",
                        SHIP,
                        NOTIFY,
                        "card on=ship needs=charge.sum,charge.card",
                        "cash on=ship needs=charge.sum,charge.cash");
        cancelledAfterShip(rig, 1, -1, 1).give(Order.RETRY, 0, "");
        rig.run("cash");
        rig.expect(0, "CANCELLED: DONE DONE STOPPED SKIPPED DONE");
    }

    @Test
    void eachCompensationIsDecidedOnItsOwn() {
        FlowRig rig = begun(CHARGE, SHIP, NOTIFY, "mail on=ship needs=charge.paid", REFUND);
        cancelledAfterShip(rig, 1).give(Order.RETRY, 0, "");
        rig.run("mail");
        rig.expect(0, "PARKED: DONE DONE STOPPED DONE PARKED");
    }

    @Test
    void aCompensationWithItemsGetsOneTaskForEach() {
        FlowRig rig = begun("charge out=paid*", SHIP, NOTIFY, "refund on=ship each=charge.paid");
        cancelledAfterShip(rig, 2).expect(0, "PARKED: DONE DONE STOPPED PARKED");

        rig.give(Order.RETRY, 0, "");
        assertThat(rig.due("refund").stream().flatMap(task -> rig.done(task).stream()))
                .containsExactlyInAnyOrder("paid0", "paid1");
        rig.expect(0, "CANCELLED: DONE DONE STOPPED DONE");
    }

    @Test
    void aCompensationOfSeveralStagesBeginsWithItsFirst() {
        FlowRig rig =
                begun(
                        CHARGE,
                        SHIP,
                        NOTIFY,
                        "consent on=ship await=agreed",
                        "refund needs=consent.event,charge.paid");
        cancelledAfterShip(rig, 1).expect(0, "PARKED: DONE DONE STOPPED PARKED PENDING");

        rig.give(Order.RETRY, 0, "");
        rig.send(1, "agreed", 0);
        rig.run("refund");
        rig.expect(0, "CANCELLED: DONE DONE STOPPED DONE DONE");
    }
}
