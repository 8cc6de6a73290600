package io.hadron.server.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NextSweepTest {
    private long wallMs = 1_000_000;
    private long steadyMs = -5_000;
    private final Clocks clocks = new Clocks(() -> Instant.ofEpochMilli(wallMs), () -> steadyMs);
    private final NextSweep sweep = new NextSweep(clocks);

    @BeforeEach
    void sweepOnce() {
        assertThat(sweep.begin()).isTrue();
    }

    @Test
    void theFirstExpiryDecides() {
        sweep.notAfter(new Expiry(clocks, wallMs + 100));
        sweep.notAfter(new Expiry(clocks, wallMs + 900));
        sweep.notAfter(new Expiry(clocks, 0));
        wallMs += 99;
        assertThat(sweep.begin()).isFalse();
        wallMs++;
        assertThat(sweep.begin()).isTrue();
        assertThat(sweep.begin()).isFalse();
    }

    @Test
    void aClockThatIsSetBackDelaysNothing() {
        sweep.notAfter(new Expiry(clocks, wallMs + 100));
        wallMs -= 500_000;
        steadyMs += 100;
        assertThat(sweep.begin()).isTrue();
    }

    @Test
    void changesAndTimeCauseSweepsToo() {
        sweep.atOnce();
        assertThat(sweep.begin()).isTrue();
        steadyMs += 30_000;
        assertThat(sweep.begin()).isTrue();
    }
}
