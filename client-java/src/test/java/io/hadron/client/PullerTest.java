package io.hadron.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.fake.FakeBroker;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.pull.Claim;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.Puller;
import io.hadron.proto.batch.Compression;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The fake broker does not know pulling, like a node of an older build. */
class PullerTest implements ReadMemory {
    private static final Duration LONG = Duration.ofMinutes(2);

    private final AtomicLong used = new AtomicLong();
    private final FakeBroker broker =
            new FakeBroker().stream("shop/one", 1).group("shop/one", "billing");
    private final HadronClient client = HadronClient.connect(broker.url());

    @Override
    public int largestBatch() {
        return 100_000;
    }

    @Override
    public boolean tryTake(long bytes) {
        used.addAndGet(bytes);
        return true;
    }

    @Override
    public void give(long bytes) {
        used.addAndGet(-bytes);
    }

    @AfterEach
    void stop() {
        client.close();
        broker.close();
    }

    private Puller<Message> pullerOf(String... values) {
        try (Publisher publisher =
                client.publisher(
                        "shop/one",
                        PublisherOptions.defaults().withCompression(Compression.ZSTD))) {
            for (String value : values) {
                publisher.publish(Event.record(null, value));
            }
        }
        return ClientTools.pullMessages(client.subscription("shop/one").group("billing"), this);
    }

    @Test
    void aChannelOfAnOlderNodeStaysForItsClaimsAndIsThenReplaced() {
        Puller<Message> puller = pullerOf("a", "b");
        Claim held;
        try (Offer<Message> offer = puller.pull(1, LONG).join().get(0)) {
            held = offer.take(LONG).join();
        }
        puller.pull(1, LONG).join().forEach(Offer::close);
        held.ack().join();
        try (Offer<Message> offer = puller.pull(1, LONG).join().get(0)) {
            assertThat(offer.content().valueText()).isEqualTo("b");
        }
        puller.close();
        await().atMost(LONG).until(() -> used.get() == 0);
    }

    @Test
    void aBatchIsNotDecompressedBeyondTheLimit() {
        List<Offer<Message>> offers = pullerOf("x".repeat(900_000), "b").pull(2, LONG).join();
        assertThat(offers).hasSize(1);
        assertThatThrownBy(offers.get(0)::content).hasMessageContaining("RECORD_TOO_LARGE");
    }
}
