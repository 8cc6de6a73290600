package io.hadron.worker.turn;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.worker.TestCluster;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class SlotsTest {
    private final Slots slots = new Slots(3);
    private final BlockingQueue<Long> granted = new LinkedBlockingQueue<>();

    @Test
    void aFreeSlotGoesToTheDocumentWithTheFewestThenToTheLongestWait() throws InterruptedException {
        for (int i = 0; i < 3; i++) {
            assertThat(slots.acquire(1, 0)).isTrue();
        }
        assertThat(slots.acquire(9, 1)).isFalse();
        List.of(1L, 2L, 3L).forEach(this::queue);
        for (long next : List.of(2L, 3L, 1L)) {
            slots.release(1);
            assertThat(slots.hasFree()).isFalse();
            assertThat(granted.take()).isEqualTo(next);
        }
    }

    private void queue(long owner) {
        Thread thread =
                Thread.ofPlatform()
                        .start(() ->
                                granted.add(slots.acquire(owner, Long.MAX_VALUE) ? owner : -1));
        TestCluster.await("the wait", () -> thread.getState() == Thread.State.TIMED_WAITING);
    }
}
