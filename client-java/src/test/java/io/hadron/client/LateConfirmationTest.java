package io.hadron.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.fake.FakeBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The group must confirm the first two of four messages, and answers after the poll has ended. */
@Timeout(180)
class LateConfirmationTest {
    private final FakeBroker broker =
            new FakeBroker().stream("shop/one", 1).group("shop/one", "billing");
    private final CompletableFuture<Void> confirmation = new CompletableFuture<>();
    private final Semaphore received = new Semaphore(0);
    private HadronClient client;
    private Consumer consumer;

    @BeforeEach
    void pollInVain() throws InterruptedException {
        broker.confirmation = confirmation;
        broker.pushLimit("shop/one", "billing", 2);
        Interceptor counter =
                new Interceptor() {
                    @Override
                    public void received(String stream, int messages) {
                        received.release(messages);
                    }
                };
        client = HadronClient.builder(broker.url()).intercept(counter).connect();
        try (Publisher publisher = client.publisher("shop/one")) {
            for (int i = 0; i < 4; i++) {
                publisher.publish(Event.record("k", "v"));
            }
        }
        consumer = client.subscription("shop/one").group("billing").open();
        received.acquire(4);
        assertThat(consumer.pollBatch(4, Duration.ZERO).deliveries()).isEmpty();
    }

    @AfterEach
    void stop() {
        confirmation.complete(null);
        client.close();
        broker.close();
    }

    private List<Delivery> takeAll() {
        List<Delivery> all = new ArrayList<>();
        while (all.size() < 4) {
            Delivery next = consumer.poll(Duration.ofSeconds(60));
            assertThat(next).isNotNull();
            all.add(next);
        }
        return all;
    }

    @Test
    void theMessagesKeepTheirOrder() {
        assertThat(consumer.poll(Duration.ZERO)).isNull();
        confirmation.complete(null);
        assertThat(takeAll()).extracting(Delivery::offset).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void waitingMessagesOfALostConnectionAreDropped() throws InterruptedException {
        broker.confirmation = null;
        broker.hangUp();
        received.acquire(4);
        assertThat(takeAll()).extracting(Delivery::attempt).containsOnly(2);
    }
}
