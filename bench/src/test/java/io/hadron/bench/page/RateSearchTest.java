package io.hadron.bench.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RateSearchTest {
    @Test
    void theResultIsWithinATenthBelowTheLimitFromAnyStart() {
        for (double limit : new double[] {1_100, 11_999, 12_000, 47_000, 2e6}) {
            for (double earlier : new double[] {0, 900, 47_000}) {
                assertThat(RateSearch.highest(earlier, rate -> rate <= limit))
                        .isBetween(limit / 1.1, limit);
            }
        }
    }

    @Test
    void oneStallDoesNotEndTheClimb() {
        AtomicLong probes = new AtomicLong();

        assertThat(RateSearch.highest(0, rate -> probes.incrementAndGet() > 1 && rate <= 44_000))
                .isGreaterThan(40_000);
    }

    @Test
    void aRateThatNeverPassedIsNoResult() {
        assertThat(RateSearch.highest(0, _ -> false)).isZero();
    }
}
