package io.hadron.core.pipeline;

import static io.hadron.core.pipeline.FlowRig.ORDER;
import static io.hadron.core.pipeline.FlowRig.WAIT_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.state.PackedInstance;
import io.hadron.core.pipeline.view.PayloadMove;
import org.junit.jupiter.api.Test;

/** Waits and unique keys. */
class WorkflowWaitsTest {
    @Test
    void waitingInstancesLeaveTheirPlaceToOthers() {
        FlowRig rig = new FlowRig(ORDER);
        rig.define(1, false, ORDER);
        rig.trigger(1);
        rig.trigger(2);
        assertThat(rig.view().room()).isPositive();
        rig.run("fraud", 1);
        rig.run("fraud", 1);
        rig.send(2, "approved", 0);
        rig.expect(0, "WAITING: DONE WAITING PENDING PENDING PENDING PENDING");
        rig.expect(1, "RUNNING: DONE DONE READY PENDING PENDING PENDING");
    }

    @Test
    void eachEarlyEventEndsOneWait() {
        FlowRig rig =
                new FlowRig(
                        "a", "b after=a await=ok", "c after=b await=ok", "d needs=b.event,c.event");
        rig.trigger(1);
        rig.send(1, "ok", 0);
        rig.send(1, "ok", 0);
        rig.send(1, "ok", 0);
        rig.failOver();
        rig.run("a");
        assertThat(rig.run("d")).containsExactly("ok1", "ok2");
        assertThat(rig.view().flowCounts().unclaimed()).isEqualTo(1);
    }

    @Test
    void neitherEventsNorAPlainRevisionInflateWaitingInstances() {
        FlowRig rig = new FlowRig(ORDER);
        rig.define(1, false, ORDER);
        for (int key = 1; key <= 100; key++) {
            rig.trigger(key);
            rig.run("fraud", 1);
        }
        long admitted = rig.view().openBytes();
        rig.define(1, false, "a", "b", "c", "d");
        assertThat(rig.view().openBytes()).isEqualTo(admitted);
        for (int key = 1; key <= 100; key++) {
            rig.send(key, "approved", 0);
        }
        assertThat(rig.view().heldBytes()).isLessThan(admitted * 9 / 8);
        assertThat(PackedInstance.stagesLeft(rig.view().pipeline.instances.require(99)).stream())
                .containsExactly(2, 3, 4, 5);
        rig.expect(99, "QUEUED: DONE DONE PENDING PENDING PENDING PENDING");
    }

    @Test
    void aLongQueuePassesInSteps() {
        FlowRig rig = new FlowRig("a");
        rig.define(1, false, "a");
        rig.trigger(1);
        rig.define(1, false, "b sleeps");
        for (int i = 0; i <= PipelineLimits.ADMITTED; i++) {
            rig.trigger(1);
        }
        rig.complete(rig.task("a"));
        rig.trigger(1);
        rig.expect(4_097, "QUEUED: PENDING");
        assertThat(rig.view().flowCounts().waiting()).isEqualTo(4_096);
        assertThat(rig.machine.nextDeadlineMs()).isEqualTo(rig.now);
        rig.step(new PipelineInput.TimePassed(0));
        rig.expect(4_098, "WAITING: WAITING");
    }

    @Test
    void aScoutedEventCountsOnce() {
        FlowRig rig = new FlowRig("a await=ok", "b after=a await=ok");
        rig.trigger(1);
        rig.step(new PipelineInput.EventScouted(rig.event(1, 1, "ok", 0), 1));
        rig.send(1, "ok", 0);
        rig.expect(0, "WAITING: DONE WAITING");
        assertThat(rig.view().flowCounts().unclaimed()).isZero();
    }

    @Test
    void aLateEventServesTheRetry() {
        FlowRig rig = new FlowRig("a await=ok");
        rig.trigger(1);
        rig.pass(WAIT_MS - 1);
        rig.expect(0, "WAITING: WAITING");
        rig.pass(1);
        rig.send(1, "ok", 0);
        rig.expect(0, "PARKED: PARKED");
        rig.give(Order.RETRY, 0, "");
        rig.expect(0, "DONE: DONE");
    }

    @Test
    void aDelayedEventWaitsAndHoldsUpNoOther() {
        FlowRig rig = new FlowRig("a await=ok", "b needs=a.event");
        rig.trigger(1);
        rig.trigger(2);
        rig.send(1, "ok", 5_000);
        rig.send(2, "ok", 5_000);
        rig.send(2, "ok", 0);
        assertThat(rig.run("b")).containsExactly("ok4");
        rig.expect(0, "WAITING: WAITING PENDING");
        rig.pass(4_000);
        assertThat(rig.run("b")).containsExactly("ok2");
    }

    @Test
    void aSleepFollowsTheWallClock() {
        FlowRig rig = new FlowRig("a sleeps");
        rig.step(new PipelineInput.TimePassed(500));
        rig.trigger(1);
        rig.pass(WAIT_MS + 499);
        rig.expect(0, "WAITING: WAITING");
        rig.pass(1);
        rig.expect(0, "DONE: DONE");
    }

    @Test
    void aWaitWithoutAKeyIsGivenUpAtOnce() {
        FlowRig rig = new FlowRig("a await=ok");
        rig.start(InputEvent.NO_KEY);
        rig.expect(0, "PARKED: PARKED");
        assertThat(rig.instance(0).notes().getFirst().text()).contains("no key");
    }

    @Test
    void aRerunUsesTheEventAgainUnlessItNamesTheWait() {
        FlowRig rig = new FlowRig("a await=ok");
        rig.trigger(1);
        rig.send(1, "ok", 0);
        rig.give(Order.RERUN, 0, "");
        rig.expect(0, "DONE: DONE");
        rig.give(Order.RERUN, 0, "a");
        rig.expect(0, "WAITING: WAITING");
    }

    @Test
    void aKeyHasOneOpenInstanceOfAnyRevision() {
        FlowRig rig = new FlowRig("a");
        rig.trigger(1);
        rig.unique = true;
        rig.define(10, false, "a");
        rig.trigger(1);
        assertThat(rig.view().flowCounts().duplicates()).isEqualTo(1);
        rig.complete(rig.task("a"));
        rig.trigger(1);
        rig.trigger(2);
        rig.expect(2, "RUNNING: READY");
        rig.expect(3, "RUNNING: READY");
        assertThat(rig.give(Order.RERUN, 0, "")).isEqualTo("another instance of its key is open");
    }

    @Test
    void thePayloadsOfAPackedInstanceMove() {
        FlowRig rig = new FlowRig("a out=x", "b after=a await=ok", "c needs=a.x");
        rig.trigger(1);
        rig.run("a", 1);
        rig.seal();
        rig.machine.passed(1 << 20);
        PayloadMove move = rig.machine.view().toMove(0, 1).getFirst();
        rig.step(
                new PipelineInput.MovePayloads(
                        move, move.blobs().stream().map(rig::read).map(Rig::bytes).toList()));
        rig.seal();
        assertThat(rig.machine.neededFrom()).isEqualTo(rig.log.size() - 1);
        rig.send(1, "ok", 0);
        assertThat(rig.run("c")).containsExactly("x0");
    }

    @Test
    void aTimeLimitIsABranchAndBranchesMeetWithTheirData() {
        FlowRig bills =
                FlowRig.safeguarded(
                        false,
                        "pay await=paid continues",
                        "remind needs=pay.timeout out=sent",
                        "close uses=pay.event,remind.sent");
        bills.trigger(2);
        bills.send(1, "paid", 0);
        assertThat(bills.run("close")).containsExactly("paid2");
        bills.expect(0, "DONE: DONE SKIPPED DONE");
        bills.pass(FlowRig.WAIT_MS);
        assertThat(bills.run("remind", 1)).containsExactly("timeout");
        assertThat(bills.run("close")).containsExactly("sent0");
        bills.expect(1, "DONE: DONE DONE DONE");
    }

    @Test
    void aDeadLetterKeepsAnApprovalForItsRedrive() {
        FlowRig shop = FlowRig.safeguarded(true, "check", "approval after=check await=approved");
        shop.reject(shop.task("check"));
        shop.send(1, "approved", 0);
        shop.expect(0, "DEAD_LETTERED: PENDING PENDING");
        shop.give(PipelineEntry.Order.REDRIVE, 0, "");
        shop.run("check");
        shop.expect(0, "DONE: DONE DONE");
    }
}
