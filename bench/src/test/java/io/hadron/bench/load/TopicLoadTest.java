package io.hadron.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the load on topics counts arrivals, not sent messages. */
@Tag("slow")
class TopicLoadTest {
    /** Delivers at once, but loses the first messages. */
    private static final class Lossy implements TopicDriver {
        private IntConsumer sizes = _ -> {};
        private int toLose;

        Lossy(int toLose) {
            this.toLose = toLose;
        }

        @Override
        public void echo(String topic) {}

        @Override
        public int request(String topic, byte[] value) {
            return value.length;
        }

        @Override
        public void subscribe(String topic, IntConsumer sizes) {
            this.sizes = sizes;
        }

        @Override
        public void publish(String topic, byte[] value) {
            if (toLose > 0) {
                toLose--;
            } else {
                sizes.accept(value.length);
            }
        }

        @Override
        public void close() {}
    }

    @Test
    void dropsCountOnlyInTheirRound() {
        TopicLoad load = new TopicLoad(new Lossy(7));

        assertThat(load.publish(Duration.ofMillis(10), 1_000).dropped()).isEqualTo(7);
        TopicLoad.Flow next = load.publish(Duration.ofMillis(10), 1_000);
        assertThat(next.dropped()).isZero();
        assertThat(next.perSecond()).isPositive();
    }

    @Test
    void thePublisherStopsAtAFullWindow() {
        TopicLoad load = new TopicLoad(new Lossy(Integer.MAX_VALUE));

        assertThat(load.publish(Duration.ofMinutes(1), 2_000))
                .isEqualTo(new TopicLoad.Flow(0, 2_000));
    }
}
