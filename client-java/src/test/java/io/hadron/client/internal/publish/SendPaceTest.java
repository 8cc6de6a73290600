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
        now = Math.max(now + 3 * MS / 10, pace.notBeforeNanos(false));
        long oldest = (now - before) * 9 / 10;
        pace.sent(now, new SendPace.Sending(records, oldest, flowing ? 0 : oldest, overlaps));
        return pace.notBeforeNanos(false) - now;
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
        assertThat(pace.notBeforeNanos(true))
                .as("a stuck partition costs one more gap")
                .isEqualTo(now + 10 * MS);
        assertThat(send(5, false, true)).as("one burst does not end it").isEqualTo(5 * MS);
    }

    @Test
    void singleRecordsThatOverlapStartATrial() {
        for (int i = 0; i < 16; i++) {
            send(1, false, true);
        }
        assertThat(pace.notBeforeNanos(false)).isEqualTo(now + 5 * MS);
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
        assertThat(pace.callerBlocks()).isTrue();
        assertThat(pace.notBeforeNanos(true)).isEqualTo(now + MS);
        assertThat(send(1, false, true)).isZero();
    }

    @Test
    void aShortBatchDelayKeepsTheShortGap() {
        pace = new SendPace(MS, 0);
        flow();
        assertThat(send(5, true, true)).isEqualTo(MS);
    }

    @Test
    void burstsThatEndEarlyInTheGapEndIt() {
        flow();
        for (int i = 0; i < 16; i++) {
            now += 5 * MS;
            pace.sent(now, new SendPace.Sending(10, 4 * MS, 2 * MS, false));
        }
        assertThat(pace.notBeforeNanos(false)).isEqualTo(now + MS);
    }

    @Test
    void aPauseEndsTheLongGap() {
        flow();
        now += 2_000 * MS;
        assertThat(send(1, false, false)).isZero();
    }
}
