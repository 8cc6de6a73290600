package io.hadron.client.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SendPaceTest {
    private static final long MS = 1_000_000;

    private SendPace pace = new SendPace(5 * MS, 0);
    private long now;

    /**
     * Sends as early as the pace allows, after a round trip of 0.3 ms. Returns the following gap.
     */
    private long send(int records, boolean flowing, boolean overlaps) {
        long before = now;
        now = Math.max(now + 3 * MS / 10, pace.notBeforeNanos());
        pace.sent(now, records, flowing && records > 1 ? (now - before) * 9 / 10 : 0, overlaps);
        return pace.notBeforeNanos() - now;
    }

    private void flow() {
        for (int i = 0; i < 40; i++) {
            send(5, true, true);
        }
    }

    @Test
    void oneRecordAtATimeNeverWaits() {
        for (int i = 0; i < 10_000; i++) {
            assertThat(send(1, false, false)).isZero();
        }
    }

    @Test
    void aSteadyFlowGetsTheLongGap() {
        assertThat(send(5, true, true)).isEqualTo(MS);
        flow();
        assertThat(pace.isSteady()).isTrue();
        assertThat(send(5, false, true)).as("one burst does not end it").isEqualTo(3 * MS);
    }

    @Test
    void singleRecordsThatOverlapStartATrial() {
        for (int i = 0; i < 16; i++) {
            send(1, false, true);
        }
        assertThat(pace.isSteady()).isTrue();
    }

    @Test
    void aCallerThatWaitsForItsBurstsLosesTwoGapsASecond() {
        int longGaps = 0;
        while (now < 9_500 * MS) {
            longGaps += send(10, false, false) > MS ? 1 : 0;
        }
        assertThat(longGaps).isEqualTo(20);
    }

    @Test
    void aBlockingCallEndsTheLongGapAtOnce() {
        flow();
        pace.callerBlocks();
        assertThat(pace.isSteady()).isFalse();
        assertThat(pace.notBeforeNanos()).isEqualTo(now + MS);
        assertThat(send(1, false, true)).isZero();
    }

    @Test
    void aShortBatchDelayKeepsTheShortGap() {
        pace = new SendPace(MS, 0);
        flow();
        assertThat(send(5, true, true)).isEqualTo(MS);
    }
}
