package io.hadron.client.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ActivityTest {
    private long now;

    @Test
    void onlyWhatHasLainInTheBufferForLongMayBeLost() {
        Activity activity = new Activity(() -> now);
        long old = now;
        now += TimeUnit.SECONDS.toNanos(1);
        assertThat(activity.mayHaveLost(2, old)).isTrue();
        assertThat(activity.mayHaveLost(2, now)).as("arrived just now").isFalse();
        activity.seen();
        assertThat(activity.mayHaveLost(2, old)).as("the consumer is at work").isFalse();
        activity.lost(1);
        assertThat(activity.mayHaveLost(1, now)).isTrue();
        assertThat(activity.mayHaveLost(2, now)).isFalse();
    }
}
