package io.hadron.worker.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.plugin.RetryAfter;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimingTest {
    @Test
    void theBackoffDoublesFromASecondToAMinute() {
        assertThat(
                        IntStream.of(1, 2, 6, 7, Integer.MAX_VALUE)
                                .mapToLong(failures ->
                                        Timing.DEFAULT
                                                .backoff(failures, new IOException())
                                                .toSeconds()))
                .containsExactly(1L, 2L, 32L, 60L, 60L);
    }

    @Test
    void theOtherSystemCanLengthenItUpToADay() {
        assertThat(
                        LongStream.of(0, 300, Long.MAX_VALUE)
                                .map(seconds ->
                                        Timing.DEFAULT
                                                .backoff(
                                                        1,
                                                        new RetryAfter(
                                                                "", Duration.ofSeconds(seconds)))
                                                .toSeconds()))
                .containsExactly(1L, 300L, 86_400L);
    }
}
