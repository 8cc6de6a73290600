package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ChangeSet;
import io.hadron.fixtures.node.RealNode;
import io.hadron.server.fixture.InProcessNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with default settings keeps the maxRecordSize that a stream's document names. */
@Tag("slow")
class LargeRecordTest {
    private static final int SIZE = 90_000_000;
    private static final Duration LONG = Duration.ofMinutes(2);

    @TempDir Path data;
    private RealNode node;

    @BeforeEach
    void prepare() {
        node = new RealNode(data).jvm("-XX:MaxDirectMemorySize=704m");
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    private static ChangeSet stream(String size) {
        return ChangeSet.of(
                "big.yaml",
                "kind: Stream\nmetadata: {name: big}\nspec: {maxRecordSize: " + size + "}\n");
    }

    @Test
    @Tag("campaign")
    void aRecordOf90MegabytesIsPublishedReadAndConsumed() throws Exception {
        node.start();
        byte[] value = new byte[SIZE];
        new Random(1).nextBytes(value);
        try (HadronClient client = HadronClient.connect(node.url())) {
            client.admin().apply(stream("100MiB"));
            try (Publisher publisher = client.publisher("big")) {
                publisher.publish(Event.record("small", "before"));
                publisher.publish(Event.record("large".getBytes(StandardCharsets.UTF_8), value));
                publisher.publish(Event.record("small", "after"));
            }
            try (Reader reader = client.reader("big").from(StartAt.first()).open()) {
                assertThat(text(reader.poll(LONG))).isEqualTo("before");
                assertThat(reader.poll(LONG).value()).isEqualTo(value);
                assertThat(text(reader.poll(LONG))).isEqualTo("after");
            }
            try (Consumer consumer =
                    client.subscription("big").group("readers").createGroup().open()) {
                for (int i = 0; i < 3; i++) {
                    Delivery delivery = consumer.poll(LONG);
                    assertThat(delivery.value().length).isEqualTo(i == 1 ? SIZE : 6 - i / 2);
                    delivery.ackAndWait();
                }
            }
        }
        assertThat(node.residentBytes()).isLessThan(1_200L << 20);
    }

    @Test
    void largeRecordsOfSeveralPartitionsReachOneConsumerAtTheFirstAttempt() throws Exception {
        node.start();
        byte[] value = new byte[30 << 20];
        try (HadronClient client = HadronClient.connect(node.url());
                Consumer consumer = filled(client, value)) {
            for (int i = 0; i < 6; i++) {
                Delivery delivery = consumer.poll(LONG);
                assertThat(delivery.value()).hasSize(value.length);
                assertThat(delivery.attempt()).isEqualTo(1);
                delivery.ackAndWait();
            }
        }
    }

    /** A consumer of six partitions, of which each has one record. */
    private static Consumer filled(HadronClient client, byte[] value) {
        client.admin().apply(stream("32MiB, partitions: 6"));
        try (Publisher publisher = client.publisher("big")) {
            for (int i = 0; i < 6; i++) {
                publisher.publish(
                        Event.record("k".getBytes(StandardCharsets.UTF_8), value).partition(i));
            }
        }
        return client.subscription("big").group("readers").createGroup().open();
    }

    private static String text(Message message) {
        return message.valueText();
    }

    @Test
    void aDocumentThatTheNodeCannotKeepIsRefused() {
        try (InProcessNode small = new InProcessNode(data, "limits.maxRecord=2MiB");
                HadronClient client = HadronClient.connect(small.url())) {
            assertThatThrownBy(() -> client.admin().apply(stream("10MiB")))
                    .isInstanceOf(HadronException.class)
                    .hasMessageContaining(
                            "maxRecordSize is 10MiB, but this node accepts records of up to 2MiB");
            assertThat(client.admin().plan(stream("10MiB")).problems()).hasSize(1);
            client.admin().apply(stream("2MiB"));
        }
    }
}
