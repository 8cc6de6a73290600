package io.hadron.client.internal.consume;

import static io.hadron.client.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ActivityTest {

    @Test
    void onlyWhatHasLainInTheBufferForLongMayBeLost() {
        Activity activity = new Activity();
        long old = System.nanoTime();
        await().until(() -> activity.mayHaveLost(2, old));
        assertThat(activity.mayHaveLost(2, System.nanoTime())).as("arrived just now").isFalse();
        activity.seen();
        assertThat(activity.mayHaveLost(2, old)).as("the consumer is at work").isFalse();
        activity.lost(1);
        assertThat(activity.mayHaveLost(1, System.nanoTime())).isTrue();
        assertThat(activity.mayHaveLost(2, System.nanoTime())).isFalse();
    }
}
