package io.hadron.client;

import static org.awaitility.Awaitility.await;

import io.hadron.client.fake.FakeBroker;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdlePublisherTest {
    private static final String STREAM = "shop/one";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void itSendsNoPingsAndStillLearnsOfChangesWhenItsNodeFreezes() {
        try (FakeBroker first = new FakeBroker().stream(STREAM, 1);
                FakeBroker second = new FakeBroker("n2", first)) {
            for (FakeBroker broker : List.of(first, second)) {
                broker.heartbeatMs = 1_000;
                broker.restMs = 600_000;
            }
            try (HadronClient client = HadronClient.connect(first.url())) {
                Publisher publisher = client.publisher(STREAM);
                publisher.publish(Event.record("k", "1"));
                await().atMost(PATIENCE)
                        .during(Duration.ofSeconds(2))
                        .until(() -> first.pings.getAndSet(0) + second.pings.getAndSet(0) == 0);

                first.silent = true;
                first.grow(STREAM, "billing");
                first.lead(STREAM, 0, "n2", false);
                await().atMost(PATIENCE).until(() -> publisher.partitions() == 2);
            }
        }
    }
}
