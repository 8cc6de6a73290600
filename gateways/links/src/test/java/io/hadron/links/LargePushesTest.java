package io.hadron.links;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LargePushesTest {
    @Test
    void channelsShareTheLimitAndReturnEachByteOnce() {
        LargePushes heap = new LargePushes(10);
        heap.open("a");
        heap.open("b");
        assertThat(heap.take("a", 11)).contains("HADRON_HEAP");
        assertThat(heap.take("a", 6)).isEmpty();
        assertThat(heap.take("b", 6)).contains("waits");

        heap.close("a");
        heap.giveBack("a", 6);

        assertThat(heap.take("a", 1)).isNotEmpty();
        assertThat(heap.take("b", 10)).isEmpty();
        assertThat(heap.take("b", 1)).contains("waits");
        heap.giveBack("b", 10);
        assertThat(heap.take("b", 10)).isEmpty();
    }
}
