package io.hadron.core.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.Ordering;
import org.junit.jupiter.api.Test;

class PipelineClockTest {
    private static final long HOUR = 3_600_000;

    @Test
    void theDelayOfAnEventFollowsTheWallClock() {
        Rig rig = new Rig(3, Ordering.NONE, 5);
        rig.join("a", 5);
        rig.now += 10 * HOUR;
        rig.machine.wallAhead(-2 * HOUR);
        rig.start(0, 0, rig.now - HOUR, false);
        rig.machine.wake(rig.now);
        assertThat(rig.offer()).isEmpty();
        assertThat(rig.machine.nextDeadlineMs()).isEqualTo(rig.now + HOUR);

        rig.machine.wallAhead(-HOUR);
        rig.machine.wake(rig.now);
        assertThat(rig.offer()).hasSize(1);
    }
}
