package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.PipelineRules;
import io.hadron.core.pipeline.view.InstanceFinder;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class InstanceFinderTest {
    @Test
    void missesNoInstanceOfARandomPlay() {
        for (long seed = 1; seed <= Integer.getInteger("hadron.finder.seeds", 10); seed++) {
            RowRig rig = new RowRig(RowRig.NO_HEAP, "s0");
            RandomPlay play = new RandomPlay(seed);
            play.rig = rig;
            play.beginSafeguarded();
            for (int step = 0; step < 300; step++) {
                rig.step(new PipelineInput.RaiseRules(PipelineRules.ROWS));
                play.act();
                rig.advance();
                for (InstanceView instance : rig.view().instances(0, false).toList()) {
                    check(seed, rig.view(), instance, false);
                    check(seed, rig.view(), instance, true);
                }
            }
        }
    }

    private static void check(long seed, PipelineView view, InstanceView instance, boolean parked) {
        for (var stage : instance.graph().spec().stages()) {
            if (instance.isAt(stage.name(), parked) && !instance.phase().isEnded()) {
                var finder =
                        new InstanceFinder(
                                parked,
                                OptionalLong.empty(),
                                instance.phase().name(),
                                stage.name());
                assertThat(finder.offsets(view, 0, false))
                        .toIterable()
                        .as("seed %d: %s", seed, finder)
                        .contains(instance.offset());
            }
        }
    }
}
