package io.hadron.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PacedQueueTest {
    private static final Duration LONG = Duration.ofSeconds(1);

    /** The tens of a message are its partition. */
    private final PacedQueue<Integer> queue = new PacedQueue<>(2, message -> message / 10, 0);

    @Test
    void aMessagePassesThoseOfAPausingPartition() {
        queue.pause(0, 500);
        queue.add(1);
        queue.add(2);
        queue.add(11);

        assertThat(queue.takeDue(100)).isEqualTo(11);
        assertThat(queue.takeDue(100)).isNull();
        assertThat(queue.untilDue(100, LONG)).isEqualTo(Duration.ofNanos(400));
        assertThat(queue.takeDue(500)).isEqualTo(1);
        assertThat(queue.takeDue(500)).isEqualTo(2);
        assertThat(queue.untilDue(500, LONG)).isEqualTo(LONG);
    }
}
