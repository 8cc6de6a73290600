package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.Subscription;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A delivery attempt counts when the application receives the message, not while the message waits
 * in the client's buffer.
 */
@Tag("e2e")
@Tag("slow")
class AttemptsTest {
    private static final TestNode NODE = TestNode.shared();
    private static final Duration LONG = Duration.ofSeconds(60);

    /** Creates a stream with messages, and a group with dead letters. Returns their namespace. */
    private static String group(HadronClient client, int messages, String more) {
        String namespace = NODE.namespaceWithOrders();
        NODE.apply(
                """
                kind: Stream
                metadata: {namespace: %1$s, name: work}
                ---
                kind: Stream
                metadata: {namespace: %1$s, name: work-dlq}
                ---
                kind: Group
                metadata: {namespace: %1$s, name: team}
                spec: {stream: work, deadLetter: work-dlq, backoff: {from: 0s, to: 0s}%2$s}
                """
                        .formatted(namespace, more));
        try (Publisher publisher = client.publisher(namespace + "/work")) {
            for (int i = 0; i < messages; i++) {
                var _ = publisher.publishAsync(Event.record(null, "m" + i));
            }
        }
        return namespace;
    }

    private static long deadLetters(HadronClient client, String namespace) {
        return client.admin()
                .group(namespace + "/team")
                .partitions()
                .getFirst()
                .totals()
                .deadLettered();
    }

    @Test
    void cleanRestartsCountOnlyWhatWasHandled() {
        try (HadronClient client = HadronClient.connect(NODE.url())) {
            String namespace = group(client, 100, ", maxDeliveries: 2");
            for (int start = 0; start < 6; start++) {
                try (Consumer consumer =
                        client.subscription(namespace + "/work").group("team").open()) {
                    Delivery one = consumer.poll(LONG);
                    assertThat(one).isNotNull();
                    assertThat(one.attempt()).isEqualTo(1);
                    one.ackAndWait();
                }
            }
            assertThat(deadLetters(client, namespace)).isZero();
            Set<String> seen = ConcurrentHashMap.newKeySet();
            try (Subscription rest =
                    client.subscription(namespace + "/work")
                            .group("team")
                            .handle(delivery -> {
                                assertThat(delivery.attempt()).isEqualTo(1);
                                seen.add(delivery.valueText());
                                return Outcome.ack();
                            })) {
                Awaitility.await().atMost(LONG).until(() -> seen.size() == 94);
            }
        }
    }

    @Test
    void aMessageThatIsTakenAndNeverSettledIsGivenUp() {
        try (HadronClient client = HadronClient.connect(NODE.url())) {
            String namespace = group(client, 10, ", maxDeliveries: 3");
            for (int attempt = 1; attempt <= 3; attempt++) {
                try (Consumer consumer =
                        client.subscription(namespace + "/work").group("team").open()) {
                    Delivery first = consumer.poll(LONG);
                    assertThat(first).isNotNull();
                    assertThat(first.valueText()).isEqualTo("m0");
                    assertThat(first.attempt()).isEqualTo(attempt);
                }
            }
            Awaitility.await().atMost(LONG).until(() -> deadLetters(client, namespace) == 1);
            try (Consumer consumer =
                    client.subscription(namespace + "/work").group("team").open()) {
                Delivery next = consumer.poll(LONG);
                assertThat(next).isNotNull();
                assertThat(next.valueText()).isEqualTo("m1");
                assertThat(next.attempt()).isEqualTo(1);
            }
        }
    }

    @Test
    void waitingInTheBufferIsNoTimeToSettle() {
        try (HadronClient client = HadronClient.connect(NODE.url())) {
            String namespace = group(client, 12, ", maxDeliveries: 1, ackTimeout: 2s");
            Set<String> seen = ConcurrentHashMap.newKeySet();
            try (Subscription slow =
                    client.subscription(namespace + "/work")
                            .group("team")
                            .parallelism(1)
                            .handle(delivery -> {
                                Thread.sleep(400);
                                assertThat(seen.add(delivery.valueText())).isTrue();
                                return Outcome.ack();
                            })) {
                Awaitility.await().atMost(LONG).until(() -> seen.size() == 12);
            }
            assertThat(deadLetters(client, namespace)).isZero();
        }
    }

    @Test
    void whatTheReaderOfAPipeDidNotTakeStaysWithTheGroup() throws Exception {
        try (HadronClient client = HadronClient.connect(NODE.url())) {
            String namespace = group(client, 50, "");
            try (CliProcess sub =
                    CliProcess.inScript(
                            "{ \"$@\"; echo ended with $? >&2; } | head -n 2",
                            NODE.url(),
                            "sub",
                            namespace + "/work",
                            "--group",
                            "team")) {
                assertThat(sub.line()).contains("m0");
                assertThat(sub.line()).contains("m1");
                assertThat(sub.exitCode()).isZero();
                assertThat(sub.messages()).contains("ended with 0");
            }
            assertThat(
                            client.admin()
                                    .group(namespace + "/team")
                                    .partitions()
                                    .getFirst()
                                    .totals()
                                    .acked())
                    .isEqualTo(2);
        }
    }

    /** A poll that returns nothing must not count an attempt: the consumer may close after it. */
    @Test
    void aPollWithoutWaitingCountsOnlyTheMessageThatItReturns() {
        try (HadronClient client = HadronClient.connect(NODE.url())) {
            String namespace = group(client, 1, "");
            try (Consumer first = client.subscription(namespace + "/work").group("team").open()) {
                assertThat(first.poll(LONG)).isNotNull();
            }
            int attempt =
                    Awaitility.await()
                            .atMost(LONG)
                            .until(() -> pollOnce(client, namespace), seen -> seen > 0);
            assertThat(attempt).isEqualTo(2);
        }
    }

    /** Polls a new consumer after the hand-out. Returns the attempt; 0 = no message. */
    private static int pollOnce(HadronClient client, String namespace) {
        try (Consumer consumer = client.subscription(namespace + "/work").group("team").open()) {
            Awaitility.await()
                    .atMost(LONG)
                    .until(() ->
                            NODE.run("group", "describe", namespace + "/team")
                                            .json()
                                            .path("inFlight")
                                            .asInt()
                                    == 1);
            Delivery delivery = consumer.poll(Duration.ZERO);
            return delivery == null ? 0 : delivery.attempt();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"$@\" -o json | head -n 2",
                "mkfifo 'FIFO'; head -n 1 < 'FIFO' & \"$@\" > 'FIFO'; wait"
            })
    void headFinishesTheOneMessageThatItShows(String script, @TempDir Path folder)
            throws Exception {
        try (HadronClient client = HadronClient.connect(NODE.url())) {
            String namespace = group(client, 50, "");
            try (CliProcess sub =
                    CliProcess.inScript(
                            script.replace("FIFO", folder.resolve("fifo").toString()),
                            NODE.url(),
                            "sub",
                            namespace + "/work",
                            "--group",
                            "team")) {
                assertThat(sub.exitCode()).isZero();
            }
            var partition = client.admin().group(namespace + "/team").partitions().getFirst();
            assertThat(partition.totals().acked()).isEqualTo(1);
        }
    }
}
