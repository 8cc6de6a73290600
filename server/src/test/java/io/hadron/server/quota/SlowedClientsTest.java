package io.hadron.server.quota;

import static io.hadron.server.auth.SecuredNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.client.StageOutcome;
import io.hadron.client.StartAt;
import io.hadron.client.Topics;
import io.hadron.client.observe.MicrometerMetrics;
import io.hadron.server.auth.SecuredNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Java client under a quota. At 1 KiB a second, one large record stops a caller for minutes. A
 * test then looks around, and lifts the quota.
 */
@Tag("slow")
class SlowedClientsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int LARGE = 400 << 10;

    private static SecuredNode node;
    private static int tests;

    private final String name = "t" + ++tests;
    private final List<String> notices = new CopyOnWriteArrayList<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private HadronClient slow;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = SecuredNode.start(folder);
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    @BeforeEach
    void createStream() {
        node.apply("{kind: Stream, metadata: {name: " + name + "}, spec: {partitions: 1}}");
    }

    @AfterEach
    void disconnect() {
        quota("");
        slow.close();
    }

    private void quota(String fields) {
        node.apply(
                "{kind: Role, metadata: {name: "
                        + name
                        + "}, spec: {cluster: admin, quota: {"
                        + fields
                        + "}}}");
    }

    private void connect(String fields) {
        quota(fields);
        slow =
                node.builder()
                        .token(node.token(name, name))
                        .eventLoops(1)
                        .onNotice(notices::add)
                        .intercept(new MicrometerMetrics(meters))
                        .connect();
    }

    private static Event event(int bytes) {
        byte[] value = new byte[bytes];
        new Random().nextBytes(value);
        return Event.ofType("test", value);
    }

    private void fill(int records, int bytes) {
        try (Publisher publisher = node.admin().publisher(name)) {
            IntStream.range(0, records).forEach(_ -> publisher.publish(event(bytes)));
        }
    }

    private Consumer member(HadronClient client) {
        return client.subscription(name).group(name).from(StartAt.first()).createGroup().open();
    }

    private static Delivery next(Consumer member) {
        return Objects.requireNonNull(member.poll(PATIENCE));
    }

    private void awaitCause(String quota) {
        until(() ->
                notices.toString()
                        .contains("token:" + name + " is slowed down to its " + quota + " quota"));
    }

    @Test
    void aPublisherKeepsItsRateAndItsOrder() throws Exception {
        String guide = Files.readString(Path.of("../docs/guide/quotas.md"));
        node.apply(guide.split("```(yaml)?", -1)[1]);
        connect("publish: 1MiB");
        List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
        long start = System.nanoTime();
        try (Publisher publisher =
                slow.publisher(name, PublisherOptions.defaults().withBatchBytes(64 << 10))) {
            for (int i = 0; i < 96; i++) {
                receipts.add(publisher.publishAsync(event(16 << 10)));
            }
        }
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isGreaterThan(Duration.ofMillis(500));
        assertThat(receipts).map(receipt -> receipt.join().offset()).isSorted();
    }

    @Test
    void aStoppedPublisherLosesNoRecordAndStillAcks() {
        connect("publish: 1KiB");
        fill(1, 10);
        Consumer member = member(slow);
        Publisher publisher = slow.publisher(name);
        var receipts =
                IntStream.range(0, 8).mapToObj(_ -> publisher.publishAsync(event(LARGE))).toList();
        awaitCause("publish");

        next(member).ackAndWait();
        fill(3, LARGE);
        Publisher hasty =
                slow.publisher(
                        name,
                        PublisherOptions.defaults().withDeliveryTimeout(Duration.ofSeconds(1)));
        // A stall of this machine may fail a record too, so one survivor is the proof.
        until(() -> {
            var receipt = hasty.publishAsync(event(10));
            double since = throttledSeconds();
            until(() -> receipt.isDone() || throttledSeconds() > since + 1.9);
            return !receipt.isDone();
        });
        assertThat(receipts.getLast()).isNotDone();
        quota("publish: 1GiB");
        receipts.forEach(CompletableFuture::join);
    }

    private double throttledSeconds() {
        return meters.timer("hadron.client.throttled", "quota", "publish")
                .totalTime(TimeUnit.SECONDS);
    }

    @Test
    void transactionsWait() {
        connect("publish: 1KiB");
        var first = slow.begin();
        first.publish(name, event(LARGE));
        var committed = first.commitAsync();
        awaitCause("publish");
        var second = slow.begin();
        second.publish(name, event(10));
        var waiting = second.commitAsync();
        node.admin().inTransaction(other -> other.publish(name, event(LARGE)));
        assertThat(waiting).isNotDone();
        quota("");
        CompletableFuture.allOf(committed, waiting).join();
    }

    @Test
    void aSlowedMemberLeavesTheMessagesToTheOthers() {
        connect("consume: 1KiB");
        fill(6, LARGE);
        Delivery own = next(member(slow));
        awaitCause("consume");
        try (Consumer other = member(node.admin())) {
            for (int later = 1; later < 6; later++) {
                assertThat(next(other))
                        .returns(own.offset() + later, Delivery::offset)
                        .returns(1, Delivery::attempt);
            }
        }
        own.ackAndWait();
    }

    @Test
    void aMemberGetsItsRateWithoutSettling() {
        connect("consume: 256KiB");
        fill(11, 32 << 10);
        long start = System.nanoTime();
        Consumer member = member(slow);
        IntStream.range(0, 11).forEach(_ -> assertThat(next(member).attempt()).isOne());
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isGreaterThan(Duration.ofMillis(250));
    }

    @Test
    void aReaderWaits() {
        connect("consume: 1KiB");
        fill(2, LARGE);
        Reader reader = slow.reader(name).from(StartAt.first()).open();
        assertThat(reader.poll(PATIENCE)).isNotNull();
        awaitCause("consume");
        assertThat(reader.poll(Duration.ZERO)).isNull();
        quota("");
        assertThat(reader.poll(PATIENCE)).isNotNull();
    }

    @Test
    void tasksWaitForTheConsumeQuota() {
        tasksWaitWithoutAnAttempt("consume");
    }

    @Test
    void tasksWaitForTheOutputsOfEarlierOnes() {
        tasksWaitWithoutAnAttempt("publish");
    }

    private void tasksWaitWithoutAnAttempt(String quota) {
        connect(quota + ": 1KiB");
        node.apply(
                """
                {kind: Stream, metadata: {name: NAME-out}, spec: {partitions: 1}}
                ---
                kind: Pipeline
                metadata: {name: NAME}
                spec: {input: NAME, stages: [{name: work, outputs: [{name: out, stream: NAME-out}]}]}
                """
                        .replace("NAME", name));
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        slow.stage(name, "work")
                .maxInFlight(1)
                .handle(task -> {
                    attempts.add(task.attempt());
                    return StageOutcome.done().output("out", event(LARGE));
                });
        fill(3, LARGE);
        awaitCause(quota);
        try (Reader outputs = node.admin().reader(name + "-out").from(StartAt.first()).open()) {
            assertThat(outputs.poll(PATIENCE)).isNotNull();
        }
        assertThat(attempts).hasSize(1);
        quota("");
        until(() -> attempts.equals(List.of(1, 1, 1)));
    }

    @Test
    void topicMessagesWaitInBothDirections() {
        connect("publish: 1KiB, consume: 1KiB");
        List<Long> dropped = new CopyOnWriteArrayList<>();
        slow.topics().subscribe(name, message -> dropped.add(message.dropped()));
        slow.topics().publish(name, event(LARGE));
        awaitCause("publish");
        node.admin().topics().publish(name, event(LARGE));
        awaitCause("consume");
        assertThat(dropped).hasSizeLessThan(2);
        quota("");
        slow.topics().flush();
        until(() -> dropped.equals(List.of(0L, 0L)));
    }

    @Test
    void requestsAvoidASlowedResponder() {
        connect("publish: 1KiB");
        Topics topics = node.admin().topics();
        slow.topics().respond(name, _ -> event(LARGE));
        assertThat(topics.request(name, event(1), PATIENCE).value()).hasSize(LARGE);
        topics.respond(name, _ -> event(1));
        IntStream.range(0, 20)
                .forEach(_ ->
                        assertThat(topics.request(name, event(1), PATIENCE).value()).hasSize(1));
    }

    @Test
    void repliesCountAsConsumed() {
        connect("consume: 1KiB");
        node.admin().topics().respond(name, _ -> event(LARGE));
        slow.topics().request(name, event(1), PATIENCE);
        var second = slow.topics().requestAsync(name, event(1), PATIENCE);
        awaitCause("consume");
        assertThat(second).isNotDone();
        quota("");
        assertThat(second.join().value()).hasSize(LARGE);
    }
}
