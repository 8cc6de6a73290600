package io.hadron.worker.turn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FreezesTest {
    private static final long SECOND = 1_000_000_000L;

    private final Freezes freezes = new Freezes(0);

    @Test
    void aLongWaitWithSteadyTicksIsNoFreeze() {
        LongStream.rangeClosed(1, 60).forEach(second -> freezes.tick(second * SECOND));
        assertThat(freezes.anyBetween(0, 61 * SECOND)).isFalse();
    }

    @Test
    void aFreezeCountsBeforeAndAfterTheNextTickButNotForLaterSubscriptions() {
        assertThat(freezes.anyBetween(0, 11 * SECOND)).isTrue();
        freezes.tick(11 * SECOND);
        freezes.tick(12 * SECOND);
        assertThat(freezes.anyBetween(0, 12 * SECOND)).isTrue();
        assertThat(freezes.anyBetween(11 * SECOND, 12 * SECOND)).isFalse();
    }
}
