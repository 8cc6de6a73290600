package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.EndRules;
import io.hadron.core.model.EventRules;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineRules;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A time limit that passes during a restore or a forced promotion undoes nothing. */
class HoldTest {
    private static final long HALF_MS = FlowRig.WAIT_MS / 2;
    private static final long LONG_MS = 10 * FlowRig.WAIT_MS;
    private static final String WAITING = "WAITING: WAITING PENDING PENDING";
    private static final String PARKED = "PARKED: PARKED PENDING PENDING";

    private FlowRig rig = order("approval await=approved");

    private static FlowRig order(String wait) {
        return FlowRig.with(
                PipelineRules.SAFE_DEFAULTS,
                true,
                wait,
                "ship after=approval",
                "refund on=approval,ship");
    }

    private void end(EndRules rules) {
        rig.define(rig.view().graph().spec().with(rules, null, false));
    }

    private void timeout(long ms) {
        end(new EndRules(List.of(), null, null, Duration.ofMillis(ms)));
    }

    private void hold(long ms) {
        rig.step(new PipelineInput.Hold(Rig.ID));
        assertThat(rig.view().isPaused()).isTrue();
        rig.tick(ms);
        rig.failOver();
        rig.step(new PipelineInput.SetPaused(Rig.ID, false));
        rig.tick(0);
    }

    private void assertShips() {
        rig.run("ship");
        rig.expect(0, "DONE: DONE DONE SKIPPED");
    }

    @Test
    void aMissedWaitParksAndARetryTakesItsLateEvent() {
        rig.trigger(1);
        hold(LONG_MS);
        rig.pass(0);
        rig.expect(0, PARKED);

        rig.send(1, "approved", 0);
        assertThat(rig.give(Order.RETRY, 0, "")).isEmpty();
        assertShips();
    }

    @Test
    void aCopyOfAHeldPipelineIsHeldAfterItsPromotion() {
        rig.trigger(1);
        rig.step(new PipelineInput.Hold(Rig.ID));
        var standby = new Standby(rig, order("approval await=approved"));
        standby.round();
        standby.rig.failOver();
        standby.promote();

        rig = standby.rig;
        rig.tick(LONG_MS);
        rig.step(new PipelineInput.SetPaused(Rig.ID, false));
        rig.tick(0);
        rig.pass(0);
        rig.expect(0, PARKED);
    }

    @Test
    void aWaitThatWouldContinueParksToo() {
        rig = order("approval await=approved continues");
        rig.trigger(1);
        hold(LONG_MS);
        rig.pass(0);
        rig.expect(0, PARKED);
    }

    @Test
    void aSleepEnds() {
        rig = order("approval sleeps");
        rig.trigger(1);
        hold(LONG_MS);
        rig.pass(0);
        assertShips();
    }

    @Test
    void aWaitWithTimeLeftKeepsItsTimer() {
        rig.trigger(1);
        hold(HALF_MS);
        rig.pass(HALF_MS - 1);
        rig.expect(0, WAITING);
        rig.pass(1);
        assertThat(rig.due("refund")).hasSize(1);
    }

    @Test
    void anOrdinaryPauseLosesNoEventAndSoParksNothing() {
        rig.trigger(1);
        rig.step(new PipelineInput.SetPaused(Rig.ID, true));
        rig.tick(LONG_MS);
        rig.step(new PipelineInput.SetPaused(Rig.ID, false));
        rig.pass(0);
        assertThat(rig.due("refund")).hasSize(1);
    }

    @Test
    void aMissedTimeoutParksTheWaitAndBeginsAnewWithTheRetry() {
        timeout(HALF_MS);
        rig.trigger(1);
        hold(HALF_MS + 1);
        rig.pass(0);
        rig.pass(LONG_MS);
        rig.expect(0, PARKED);

        assertThat(rig.give(Order.RETRY, 0, "")).isEmpty();
        rig.expect(0, WAITING);
        rig.pass(HALF_MS);
        assertThat(rig.due("refund")).hasSize(1);
    }

    @Test
    void aMissedTimeoutCancelsNoInstanceWhoseEventIsThere() {
        timeout(HALF_MS);
        rig.trigger(1);
        hold(LONG_MS);
        rig.send(1, "approved", 0);
        rig.pass(0);
        assertShips();
    }

    @Test
    void aLaterTimeoutLeavesAParkedInstanceToTheOperator() {
        timeout(2 * LONG_MS);
        rig.trigger(1);
        hold(LONG_MS);
        rig.pass(0);
        rig.pass(2 * LONG_MS);
        rig.expect(0, PARKED);

        assertThat(rig.give(Order.COMPENSATE, 0, "")).isEmpty();
        assertThat(rig.due("refund")).hasSize(1);
    }

    @Test
    void aTimeoutCancelsAParkedInstanceFromAfterTheResume() {
        timeout(HALF_MS);
        hold(LONG_MS);
        rig.tick(1);
        rig.trigger(1);
        rig.send(1, "approved", 0);
        rig.reject(rig.task("ship"));
        rig.reject(rig.task("refund"));
        rig.pass(HALF_MS);
        assertThat(rig.view().instance(0).isCancelling()).isTrue();
    }

    private void expireAfter(long ms) {
        PipelineSpec old = rig.view().graph().spec();
        rig.define(
                new PipelineSpec(
                        old.input(),
                        old.triggers(),
                        old.maxParallel(),
                        old.ordering(),
                        old.start(),
                        old.history(),
                        old.deadLetter(),
                        old.stages(),
                        false,
                        new EventRules(List.of("expired"), null, null)));
        rig.trigger(1);
        rig.send(1, "expired", rig.now + ms);
    }

    @Test
    void aMissedDelayedCancellationParksTheWait() {
        expireAfter(HALF_MS);
        hold(HALF_MS + 1);
        rig.pass(0);
        rig.expect(0, PARKED);
    }

    @Test
    void aLaterDelayedCancellationLeavesAParkedInstanceToTheOperator() {
        expireAfter(2 * LONG_MS);
        hold(LONG_MS);
        rig.pass(0);
        rig.pass(2 * LONG_MS);
        rig.expect(0, PARKED);
        assertThat(rig.view().waits().nextEndMs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void theHistoryAgesFromTheResume() {
        end(new EndRules(List.of(), null, Duration.ofMillis(HALF_MS), null));
        rig.trigger(1);
        rig.send(1, "approved", 0);
        assertShips();
        hold(LONG_MS);
        rig.tick(HALF_MS - 1);
        assertThat(rig.phases()).hasSize(1);
        rig.tick(1);
        assertThat(rig.phases()).isEmpty();
    }
}
