package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.EventRules;
import io.hadron.core.model.PipelineSpec;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry.Order;
import io.hadron.core.pipeline.model.PipelineProgress;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.model.PipelineSpecCodec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** From feature level 20 on, every pipeline drops a trigger with a known id and key. */
class RepeatedTriggerTest {
    private FlowRig rig = FlowRig.with(PipelineRules.SAFE_DEFAULTS, false, "a");

    private boolean starts(long key, long id) {
        return startsAt(rig.view().head(), key, id);
    }

    private boolean startsAt(long offset, long key, long id) {
        var event = new InputEvent(offset, key, 0, 0, false, 4, key, id, null);
        rig.step(
                new PipelineInput.RangeRead(
                        Rig.ID, offset, offset + 1, List.of(event), List.of(Rig.bytes("root")), 0));
        return rig.view().instance(offset) != null;
    }

    private PipelineSpec spec(boolean unique, Duration dedupe) {
        PipelineSpec old = rig.view().graph().spec();
        return new PipelineSpec(
                old.input(),
                old.triggers(),
                old.maxParallel(),
                old.ordering(),
                old.start(),
                old.history(),
                old.deadLetter(),
                old.stages(),
                unique,
                new EventRules(List.of(), null, dedupe));
    }

    @Test
    void onlyTheSameIdWithTheSameKeyIsDroppedAlsoByTheNextLeader() {
        assertThat(starts(8, 7)).isTrue();
        rig.failOver();

        assertThat(List.of(starts(8, 7), starts(16, 7), starts(8, 5)))
                .containsExactly(false, true, true);
        assertThat(rig.view().flowCounts().duplicates()).isOne();
        rig.expect(0, "RUNNING: READY");
    }

    @Test
    void triggersWithoutAnIdAreNotRemembered() {
        assertThat(List.of(starts(8, 0), starts(8, 0))).containsOnly(true);
        assertThat(rig.view().triggerIds().isEmpty()).isTrue();
    }

    @Test
    void belowTheLevelARepeatStarts() {
        rig = FlowRig.with(PipelineRules.HANDLERS, false, "a");

        assertThat(List.of(starts(8, 7), starts(8, 7))).containsOnly(true);
    }

    @Test
    void aDedupeOfZeroDropsNoRepeatButUniqueStillGuardsAnOpenKey() {
        assertThat(starts(8, 7)).isTrue();
        rig.define(spec(true, Duration.ZERO));
        assertThat(starts(8, 7)).isFalse();

        rig.give(Order.CANCEL, 0, "");
        assertThat(starts(8, 7)).isTrue();
    }

    @Test
    void aRepeatInATransactionIsDroppedAtItsCommit() {
        rig.step(new PipelineInput.RangeUndecided(Rig.ID, 0, 1));

        assertThat(List.of(starts(8, 7), startsAt(0, 8, 7))).containsExactly(true, false);
    }

    @Test
    void theOpenInstancesOfARestoredProgressAllStartAgain() {
        var saved =
                new PipelineProgress(
                        2, new TreeMap<>(Map.of(0L, 2L)), new TreeMap<>(Map.of(0L, 3L)));
        rig.step(new PipelineInput.Restore(Rig.ID, saved.endingAt(2, 4), 0));

        assertThat(List.of(startsAt(0, 8, 7), startsAt(1, 8, 7), starts(8, 7)))
                .containsExactly(true, true, false);
    }

    @Test
    void callsWithOneEventAreNoRepeats() {
        assertThat(starts(1, 7)).isTrue();
        rig.call();
        rig.call();

        assertThat(rig.view().counts().started()).isEqualTo(3);
    }

    @Test
    void aDedupeIsStoredAndMakesNoWorkflow() {
        for (Duration dedupe : List.of(Duration.ZERO, Duration.ofHours(1))) {
            PipelineSpec spec = spec(false, dedupe);

            assertThat(spec.isWorkflow()).isFalse();
            assertThat(PipelineSpecCodec.decode(ByteBuffer.wrap(PipelineSpecCodec.encode(spec))))
                    .isEqualTo(spec);
        }
    }
}
