package io.hadron.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TimeShareTest {
    private final TimeShare share = new TimeShare();

    @Test
    void aQuickCheckIsDueInEveryPeriod() {
        assertThat(share.isDue(-7_000)).isTrue();
        share.spent(-7_000, -6_998);
        assertThat(share.isDue(-6_500)).isTrue();
    }

    @Test
    void aSlowCheckRestsTenTimesAsLong() {
        share.spent(1_000, 1_300);
        assertThat(share.isDue(4_299)).isFalse();
        assertThat(share.isDue(4_300)).isTrue();
    }

    @Test
    void aPauseOfTheProcessDoesNotStopTheChecks() {
        share.spent(0, 60_000);
        assertThat(share.isDue(65_000)).isTrue();
    }
}
