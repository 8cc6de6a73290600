package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.Ordering;
import io.hadron.core.pipeline.decide.PipelineInput;
import org.junit.jupiter.api.Test;

class PipelineClockTest {
    private static final long HOUR = 3_600_000;

    @Test
    void theDelayOfAnEventFollowsTheWallClock() {
        Rig rig = new Rig(3, Ordering.NONE, 5);
        rig.join("a", 5);
        rig.now += 10 * HOUR;
        rig.start(0, 0, rig.now - HOUR, false);
        rig.step(new PipelineInput.TimePassed(-2 * HOUR));
        assertThat(rig.offer()).isEmpty();
        assertThat(rig.machine.nextDeadlineMs()).isEqualTo(rig.now + HOUR);

        rig.step(new PipelineInput.TimePassed(-HOUR));
        assertThat(rig.offer()).hasSize(1);
    }
}
