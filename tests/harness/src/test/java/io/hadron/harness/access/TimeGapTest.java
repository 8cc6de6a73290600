package io.hadron.harness.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Plants differences of time below heavy noise. */
class TimeGapTest {
    private final Random random = new Random(1);

    @Test
    void noiseAloneTellsNothing() {
        for (int i = 0; i < 100; i++) {
            assertThat(TimeGap.of(times(0, 5_000), times(0, 5_000)).tellsApart()).isFalse();
        }
    }

    @Test
    void aLookupIsFoundInEitherCall() {
        assertThat(TimeGap.of(times(50, 40), times(0, 40)).tellsApart()).isTrue();
        assertThat(TimeGap.of(times(0, 40), times(50, 40)).tellsApart()).isTrue();
    }

    @Test
    void aFewMicrosecondsAreTolerated() {
        TimeGap gap = TimeGap.of(times(5, 2), times(0, 2));
        assertThat(gap.steady()).isTrue();
        assertThat(gap.tellsApart()).isFalse();
    }

    /** One call in ten stalls for a second. */
    private long[] times(int moreMicros, int noiseMicros) {
        return random.longs(100, 0, noiseMicros)
                .map(noise -> 100 + moreMicros + noise + (random.nextInt(10) == 0 ? 1_000_000 : 0))
                .map(micros -> micros * 1_000)
                .toArray();
    }
}
