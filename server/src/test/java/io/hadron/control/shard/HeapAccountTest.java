package io.hadron.control.shard;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapAccountTest {
    @Test
    void stuckPipelinesShareOneLimitAndLeaveRoomForAnother() {
        long heap = 256L << 20;
        HeapAccount memory = new HeapAccount();
        long all = 0;
        for (int pipeline = 0; pipeline < 50; pipeline++) {
            long own = memory.room(heap, 0);
            assertThat(own).isGreaterThan(10_000);
            memory.add(own);
            all += own;
            assertThat(memory.room(heap, own)).isZero();
        }
        assertThat(all).isLessThan(heap / 2);
        memory.add(-all);
        assertThat(memory.room(heap, 0)).isGreaterThan(heap / 3);
    }
}
