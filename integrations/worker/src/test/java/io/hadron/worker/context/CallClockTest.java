package io.hadron.worker.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CallClockTest {
    private static final Duration DAY = Duration.ofDays(1);
    private final CallClock clock = new CallClock();

    private Duration usedTomorrow() {
        return clock.used(System.nanoTime() + DAY.toNanos());
    }

    @Test
    void theWaitForARateIsNoPartOfTheTimeout() throws Exception {
        Duration after =
                clock.time(() -> {
                    CallClock.exclude(() -> assertThat(usedTomorrow()).isLessThan(DAY));
                    return usedTomorrow();
                });
        assertThat(after).isGreaterThanOrEqualTo(DAY);
    }
}
