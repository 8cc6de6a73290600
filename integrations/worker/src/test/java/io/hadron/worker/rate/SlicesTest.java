package io.hadron.worker.rate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlicesTest {
    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest
    @CsvSource({"200,0", "200,10", "200,30", "15,5", "5,10", "0.5,10", "5000,10"})
    void threeWorkersComeWithinATenthOfTheRateAndNoSecondIsATenthAbove(
            double rate, int handOverMs) {
        List<Slices> workers = Stream.generate(() -> new Slices(rate)).limit(3).toList();
        Random random = new Random(1);
        List<Long> calls = new ArrayList<>();
        long now = 0;
        for (int attempt = 1; now < 60 * SECOND; attempt++) {
            Slices holder = workers.get(attempt % 3);
            Duration rest = holder.take(attempt, 16, now);
            while (holder.tryCall(now)) {
                calls.add(now);
            }
            now += rest.toNanos() + (long) (handOverMs * 1e6 * random.nextDouble(0.5, 1.5));
        }
        assertThat(calls.size() * 1e9 / now).isBetween(0.9 * rate, rate);
        int most = (int) Math.ceil(rate * 11 / 10);
        assertThat(
                        IntStream.range(most, calls.size())
                                .mapToLong(i -> calls.get(i) - calls.get(i - most))
                                .min()
                                .orElseThrow())
                .isGreaterThanOrEqualTo(SECOND);
    }

    @Test
    void aSmallDemandTakesLittleAndUnusedCallsExpire() {
        Slices slices = new Slices(200);
        assertThat(slices.take(1, 2, 0)).isEqualTo(Duration.ofMillis(10));
        assertThat(slices.tryCall(1)).isTrue();
        assertThat(slices.tryCall(SECOND)).isFalse();
    }

    @Test
    void theCallOfALowRateOutlastsAStall() {
        Slices slices = new Slices(0.01);
        assertThat(slices.take(1, 1, 0)).hasSeconds(100);
        assertThat(slices.tryCall(5 * SECOND)).isTrue();
    }
}
