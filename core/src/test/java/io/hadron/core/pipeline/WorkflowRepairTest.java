package io.hadron.core.pipeline;

import static io.hadron.core.pipeline.FlowRig.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.AssignedTask;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.state.WorkflowTaskInputs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compensation, and moves to a newer revision. */
class WorkflowRepairTest {
    @Test
    void aFailedItemIsRefundedAfterTheOthers() {
        FlowRig rig = new FlowRig(ORDER);
        rig.trigger(1);
        rig.run("fraud", -1);
        rig.run("charge", 1, 2);
        List<AssignedTask> items = rig.due("pick");
        rig.reject(items.get(0));
        assertThat(rig.due("refund")).isEmpty();
        rig.done(items.get(1), 1);
        AssignedTask refund = rig.task("refund");
        assertThat(refund.detail().cause())
                .isEqualTo(new WorkflowTaskInputs.Cause("pick", "no", null));
        assertThat(rig.done(refund)).containsExactly("paid0");
        rig.expect(0, "COMPENSATED: DONE SKIPPED DONE FAILED STOPPED DONE");
        assertThat(rig.give(Order.RERUN, 0, "ship"))
                .endsWith("pick is not done; rerun from charge");
        assertThat(rig.give(Order.RERUN, 0, "pick"))
                .isEqualTo("refund may have undone charge; rerun from charge");
        assertThat(rig.give(Order.RERUN, 0, "charge")).isEmpty();
    }

    @Test
    void aCompensationGetsWhatWasDone() {
        FlowRig rig =
                new FlowRig(
                        "a out=x", "b after=a out=y", "c after=b", "undo on=a,b,c needs=a.x,b.y");
        rig.trigger(1);
        rig.run("a", 1);
        rig.reject(rig.task("b"));
        assertThat(rig.task("undo").detail().counts()).containsExactly(1, -1);
    }

    @Test
    void aFailureWithNothingToUndoIsNotLost() {
        FlowRig rig = new FlowRig("a out=x", "b after=a", "undo on=a,b needs=a.x");
        rig.trigger(1);
        rig.reject(rig.task("a"));
        rig.expect(0, "PARKED: PARKED PENDING PENDING");
        rig.define(10, true, "a");
        rig.give(Order.RETRY, 0, "");
        rig.reject(rig.task("a"));
        rig.expect(0, "DEAD_LETTERED: PENDING PENDING PENDING");
    }

    @Test
    void aCancellationRefundsAChargeThatWasUnderWay() {
        FlowRig rig = new FlowRig(ORDER);
        rig.trigger(1);
        rig.run("fraud", -1);
        AssignedTask charge = rig.task("charge");
        rig.give(Order.COMPENSATE, 0, "");
        rig.done(charge, 1, 2);
        assertThat(rig.run("refund")).containsExactly("paid0");
        rig.expect(0, "CANCELLED: DONE SKIPPED DONE STOPPED STOPPED DONE");
    }

    @Test
    void aCancellationEndsTheWaitAfterAReminder() {
        FlowRig rig =
                new FlowRig(
                        "first await=ok",
                        "remind on=first out=sent",
                        "again needs=remind.sent await=ok",
                        "pay needs=again.event");
        rig.trigger(1);
        rig.pass(FlowRig.WAIT_MS);
        rig.run("remind", 1);
        rig.give(Order.COMPENSATE, 0, "");
        rig.send(1, "ok", 0);
        rig.expect(0, "CANCELLED: FAILED DONE STOPPED STOPPED");
    }

    @Test
    void aStoppedStageDoesNotRunAfterItsSuccessorHasBegun() {
        FlowRig rig = new FlowRig("a", "b after=a", "undo on=b", "tell on=a after=undo");
        rig.trigger(1);
        rig.reject(rig.task("a"));
        rig.give(Order.COMPENSATE, 0, "");
        rig.expect(0, "RUNNING: FAILED STOPPED STOPPED READY");
    }

    @Test
    void aShipmentThatWasUnderWayIsNotRefunded() {
        FlowRig rig = new FlowRig("ship", "refund on=ship");
        rig.trigger(1);
        AssignedTask ship = rig.task("ship");
        rig.give(Order.COMPENSATE, 0, "");
        assertThat(rig.due("refund")).isEmpty();
        rig.done(ship);
        rig.expect(0, "DONE: DONE SKIPPED");
    }

    @Test
    void aPrefetchedTaskDoesNotBeginAfterACancellation() {
        FlowRig rig = new FlowRig("ship", "refund on=ship");
        rig.trigger(1);
        AssignedTask ship = rig.task("ship");
        rig.give(Order.COMPENSATE, 0, "");
        assertThat(rig.accepts(new PipelineInput.TakeDurably(ship.worker(), ship.token())))
                .isFalse();
        rig.expect(0, "RUNNING: STOPPED READY");
    }

    @Test
    void aPlainInstanceMovesToAWorkflowWhileAnAttemptRuns() {
        FlowRig rig = new FlowRig("a out=x!", "b needs=a.x", "c");
        rig.trigger(1);
        rig.complete(rig.task("a"));
        AssignedTask parallel = rig.task("c");
        rig.reject(rig.task("b"));
        rig.define(10, false, "c", "b needs=a.x out=y?", "a out=x!");
        assertThat(rig.give(Order.RETRY_LATEST, 0, "")).isEmpty();
        rig.placeAll();
        rig.done(parallel);
        assertThat(rig.run("b", -1)).containsExactly("a.x 0");
        rig.expect(0, "DONE: DONE DONE DONE");
        assertThat(rig.instance(0).stages().get(2).outputs().getFirst().offset()).isEqualTo(40);
    }

    @Test
    void aRevisionThatDoesNotFitSaysWhy() {
        FlowRig rig = new FlowRig("a out=x!", "b after=a");
        rig.trigger(1);
        rig.complete(rig.task("a"));
        rig.reject(rig.task("b"));
        rig.define(10, false, "a out=x!", "b needs=a.x");
        assertThat(rig.give(Order.RETRY_LATEST, 0, ""))
                .isEqualTo("revision 2 needs the output a.x, which revision 1 did not keep");
        rig.define(10, false, "b");
        assertThat(rig.give(Order.RETRY_LATEST, 0, "")).contains("lacks the stage a");
        rig.expect(0, "PARKED: DONE PARKED");
        rig.give(Order.CANCEL, 0, "");
        assertThat(rig.give(Order.RERUN_LATEST, 0, "")).isEmpty();
        rig.expect(0, "RUNNING: READY");
    }
}
