package io.hadron.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChainExpiryTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the newest chain stays, 0-900, 0",
        "exactly at the limit, 0-6 7-20 21-36, 0",
        "beyond the limit, 0-6 7-20 21-37, 1",
        "weekly points, 0-0 7-7 14-14 21-21 28-28 35-35 42-42, 2",
        "the clock jumps ahead, 0-6 7-13 900-900, 0",
        "and back again, 0-6 7-13 900-900 14-14, 0",
        "a chain from the future ages too, 900-900 14-30 31-50, 1",
        "the clock falls back and recovers, 900-906 0-0 907-907, 0"
    })
    void keepsThirtyDays(String situation, String days, int expired) {
        List<ChainExpiry.Span> chains =
                Stream.of(days.split(" "))
                        .map(span -> span.split("-"))
                        .map(ends -> new ChainExpiry.Span(ms(ends[0]), ms(ends[1])))
                        .toList();
        assertThat(ChainExpiry.expired(chains, Duration.ofDays(30)))
                .as(situation)
                .isEqualTo(expired);
    }

    private static long ms(String day) {
        return Duration.ofDays(Long.parseLong(day)).toMillis();
    }
}
