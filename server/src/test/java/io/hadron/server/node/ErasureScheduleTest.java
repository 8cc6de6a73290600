package io.hadron.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErasureScheduleTest {
    @TempDir Path data;
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private int runs;
    private boolean fails;

    private void restartAfter(Duration time) {
        now = now.plus(time);
        new ErasureSchedule(data, this::erase, () -> now, Runnable::run).run();
    }

    private void erase() throws IOException {
        runs++;
        if (fails) {
            throw new IOException("the disk is full");
        }
    }

    @Test
    void aNodeThatRestartsEveryHourErasesTwiceADay() {
        for (int hour = 0; hour <= 24; hour++) {
            restartAfter(Duration.ofHours(1));
        }
        assertThat(runs).isEqualTo(2);
    }

    @Test
    void aFailedRunIsRepeatedAfterAnHourAndNotAtEveryStart() {
        restartAfter(Duration.ZERO);
        fails = true;
        restartAfter(Duration.ofHours(12));
        restartAfter(Duration.ofMinutes(59));
        assertThat(runs).isOne();
        restartAfter(Duration.ofMinutes(1));
        assertThat(runs).isEqualTo(2);
    }

    @Test
    void aClockThatWasAheadPutsNothingOff() {
        restartAfter(Duration.ZERO);
        restartAfter(Duration.ofDays(-365));
        assertThat(runs).isOne();
    }
}
