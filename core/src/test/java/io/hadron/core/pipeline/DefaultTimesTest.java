package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.EndRules;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.decide.RetryChoice;
import io.hadron.core.pipeline.model.InstancePhase;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineLogCodec;
import io.hadron.core.pipeline.model.PipelineRules;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The times of the history and of {@code retry.within}, from feature level 20 on. */
class DefaultTimesTest {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    private FlowRig rig = FlowRig.with(PipelineRules.SAFE_DEFAULTS, true, "a out=x?");

    private void retain(Duration time) {
        rig.step(new PipelineInput.RetainInput(time));
    }

    private void finishOne() {
        rig.trigger(1);
        rig.run("a", 1);
    }

    private List<InstancePhase> after(long ms) {
        rig.tick(ms);
        return rig.phases();
    }

    @Test
    void anEndedInstanceGoesWithItsValuesAfterTheRetentionOfTheInput() {
        retain(Duration.ofDays(2));
        finishOne();
        assertThat(rig.machine.nextDeadlineMs()).isEqualTo(rig.now + 2 * DAY_MS);
        assertThat(after(2 * DAY_MS - 1)).hasSize(1);

        assertThat(after(1)).isEmpty();
        assertThat(rig.machine.neededFrom()).isEqualTo(Long.MAX_VALUE);
        assertThat(rig.machine.wantsCheckpoint()).as("the values leave the log").isTrue();
    }

    @Test
    void anErasureAsksForTheSnapshotThatDropsADeletedPipeline() {
        finishOne();
        rig.step(new PipelineInput.Remove(Rig.ID));

        rig.machine.purgeReleased();
        assertThat(rig.machine.neededFrom()).isEqualTo(Long.MAX_VALUE);
        assertThat(rig.machine.wantsCheckpoint()).isTrue();
    }

    @Test
    void theTimeFollowsAChangeOfTheRetention() {
        retain(Duration.ofDays(2));
        finishOne();
        rig.step(new PipelineInput.RetainInput(null));
        assertThat(after(5 * DAY_MS)).hasSize(1);

        retain(Duration.ofDays(4));
        assertThat(after(0)).isEmpty();
    }

    @Test
    void aWrittenTimeWins() {
        rig.define(
                rig.view()
                        .graph()
                        .spec()
                        .with(
                                new EndRules(List.of(), null, Duration.ofDays(3), null),
                                null,
                                false));
        retain(Duration.ofDays(1));
        finishOne();

        assertThat(after(2 * DAY_MS)).hasSize(1);
        assertThat(after(DAY_MS)).isEmpty();
    }

    @Test
    void aClientThatWaitsHasSomeSecondsToSeeTheEnd() {
        retain(Duration.ofSeconds(1));
        finishOne();

        assertThat(after(9_000)).hasSize(1);
        assertThat(after(1_000)).isEmpty();
    }

    @Test
    void theUpgradeBeginsTheTime() {
        rig = FlowRig.with(PipelineRules.HANDLERS, true, "a out=x?");
        retain(Duration.ofDays(1));
        finishOne();
        assertThat(after(5 * DAY_MS)).hasSize(1);

        rig.upgrade();
        rig.failOver();
        retain(Duration.ofDays(1));
        assertThat(after(DAY_MS - 1)).hasSize(1);
        assertThat(after(1)).isEmpty();
    }

    @Test
    void aPromotionBeginsTheTime() {
        finishOne();
        Standby copy = new Standby(rig);
        copy.rig.upgrade();
        copy.round();
        rig.now += 5 * DAY_MS;
        copy.promote();

        rig = copy.rig;
        retain(Duration.ofDays(1));
        assertThat(after(DAY_MS - 1)).hasSize(1);
        assertThat(after(1)).isEmpty();
    }

    @Test
    void aDeadLetterAndAChildOfUnknownOutcomeStayWhileLaterInstancesGo() {
        retain(Duration.ofDays(1));
        rig.trigger(1);
        rig.reject(rig.task("a"));
        rig.call();
        rig.give(Order.CANCEL, 1, "");
        rig.call();
        rig.lose("a", 1);
        rig.give(Order.CANCEL, 2, "");
        rig.call();
        rig.run("a", 1);
        finishOne();

        assertThat(after(2 * DAY_MS))
                .containsExactly(InstancePhase.DEAD_LETTERED, InstancePhase.CANCELLED);
        assertThat(rig.instance(2).phase()).isEqualTo(InstancePhase.CANCELLED);
        assertThat(rig.machine.nextDeadlineMs()).isGreaterThanOrEqualTo(rig.now + DAY_MS);
        rig.expect(0, "DEAD_LETTERED: PENDING");

        rig.give(Order.REDRIVE, 0, "");
        rig.run("a", 1);
        assertThat(after(DAY_MS)).containsExactly(InstancePhase.CANCELLED);
    }

    /** Answers "later" after a time, and tells whether that has used an attempt. */
    private boolean isOverdueAfter(long ms) {
        rig.tick(ms);
        assertThat(rig.fail(rig.task("a"), new RetryChoice.Later(100))).isTrue();
        return rig.instance(0).stages().getFirst().attempts() > 0;
    }

    private void pause(long ms) {
        rig.step(new PipelineInput.SetPaused(Rig.ID, true));
        rig.tick(ms);
        rig.step(new PipelineInput.SetPaused(Rig.ID, false));
    }

    @Test
    void theWeekOfLaterCountsFromTheFirstOneWithoutPauses() {
        rig.trigger(1);
        assertThat(isOverdueAfter(8 * DAY_MS)).isFalse();
        rig.tick(3 * DAY_MS);
        pause(30 * DAY_MS);
        rig.failOver();
        rig.expect(0, "RUNNING: READY");

        assertThat(isOverdueAfter(3 * DAY_MS)).isFalse();
        assertThat(isOverdueAfter(DAY_MS + 1_000)).isTrue();
    }

    @Test
    void morePausesThanAreKeptDoNotCountEither() {
        rig.trigger(1);
        assertThat(isOverdueAfter(0)).isFalse();
        for (int i = 0; i < 100; i++) {
            pause(8 * DAY_MS);
            rig.tick(1_000);
        }

        assertThat(isOverdueAfter(6 * DAY_MS)).isFalse();
        assertThat(isOverdueAfter(DAY_MS)).isTrue();
    }

    @Test
    void belowTheLevelTheWeekCountsFromTheBeginOfTheStage() {
        rig = FlowRig.with(PipelineRules.HANDLERS, true, "a out=x?");
        rig.trigger(1);

        assertThat(isOverdueAfter(8 * DAY_MS)).isTrue();
    }

    @Test
    void theEntriesAndTheClockKeepTheirBytes() {
        HexFormat hex = HexFormat.of();
        List<PipelineEntry> entries =
                List.of(
                        new PipelineEntry.SafeDefaultsBegun(1),
                        new PipelineEntry.PauseTimed(Rig.ID, 2),
                        new PipelineEntry.HistoryAged(Rig.ID, 3),
                        new PipelineEntry.HoldChanged(Rig.ID, 4, true, 5));
        byte[] record = PipelineLogCodec.encode(List.of(), entries);
        assertThat(hex.formatHex(record)).isEqualTo("700000000064016507026607036707040105");
        assertThat(PipelineLogCodec.entries(ByteBuffer.wrap(record))).isEqualTo(entries);

        rig.tick(500);
        pause(500);
        rig.seal();
        assertThat(hex.formatHex(Rig.snapshot(rig.machine)))
                .startsWith("09")
                .endsWith("e80701dc0bd00f");
    }
}
