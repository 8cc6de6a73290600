package io.hadron.server.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.proto.ErrorCode;
import io.hadron.server.fixture.InProcessNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A stream is changed while publishers and readers of it are open. */
@Timeout(120)
class OpenPublisherTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private InProcessNode node;
    private HadronClient client;

    @BeforeEach
    void start() {
        node = new InProcessNode("admin.enabled=false");
        client = node.client();
        apply("partitions: 1");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void apply(String spec) {
        node.apply("Stream", "orders", spec);
    }

    /** Two publishers, one of which was there before: no key has two places after the change. */
    @Test
    void keysHaveOnePlaceAfterPartitionsWereAdded() {
        try (Publisher old = client.publisher("orders");
                Reader reader = client.reader("orders").open()) {
            old.publish(Event.record("k", "before"));
            List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                receipts.add(old.publishAsync(Event.record("k" + i % 50, "on its way")));
            }
            apply("partitions: 3");
            Map<String, Integer> places = new HashMap<>();
            try (HadronClient other = node.builder().connect();
                    Publisher fresh = other.publisher("orders")) {
                for (int i = 0; i < 50; i++) {
                    places.put("k" + i, fresh.publish(Event.record("k" + i, "new")).partition());
                }
            }
            for (int i = 0; i < 50; i++) {
                assertThat(old.publish(Event.record("k" + i, "old")).partition())
                        .isEqualTo(places.get("k" + i));
            }
            assertThat(places.values()).contains(0, 1, 2);
            assertThat(receipts).allMatch(receipt -> receipt.join().offset() >= 0);
            for (int i = 0; i < 601; i++) {
                assertThat(reader.poll(SOON)).as("record %d of 601", i).isNotNull();
            }
        }
    }

    @Test
    void aNewLimitOfRecordsIsKnown() {
        try (Publisher publisher = client.publisher("orders")) {
            byte[] large = new byte[20_000];
            publisher.publish(Event.record(null, large));
            apply("partitions: 1, maxRecordSize: 10KiB");
            await().atMost(SOON)
                    .untilAsserted(() ->
                            assertThatThrownBy(() ->
                                            publisher
                                                    .publishAsync(Event.record(null, large))
                                                    .join())
                                    .cause()
                                    .isInstanceOfSatisfying(
                                            HadronException.class,
                                            e ->
                                                    assertThat(e.code())
                                                            .isEqualTo(
                                                                    ErrorCode.RECORD_TOO_LARGE)));
            apply("partitions: 1, maxRecordSize: 1MiB");
            await().atMost(SOON)
                    .ignoreExceptions()
                    .until(() -> publisher.publish(Event.record(null, large)).offset() > 0);
        }
    }
}
