package io.hadron.client;

import static io.hadron.client.Patience.await;
import static io.hadron.client.Publishing.assertOffsets;
import static io.hadron.client.Publishing.failureOf;
import static io.hadron.client.Publishing.numbers;
import static io.hadron.client.Publishing.publish;
import static io.hadron.client.Publishing.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.fake.FakeBroker;
import io.hadron.client.fake.OnProduce;
import io.hadron.client.internal.ClientTools;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Compression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(120)
class PublisherTest {
    private FakeBroker broker;
    private HadronClient client;

    @BeforeEach
    void start() {
        broker = new FakeBroker().stream("shop/orders", 3).stream("shop/one", 1);
        client = HadronClient.connect(broker.url());
    }

    @AfterEach
    void stop() {
        client.close();
        broker.close();
    }

    @Test
    void returnsReceiptsInOrder() {
        Publisher publisher = client.publisher("shop/one");
        assertThat(publisher.publish(Event.record("k", "0")))
                .isEqualTo(new Receipt("shop/one", 0, 0, false));
        assertOffsets(publish(publisher, 1, 1_000), 1);
        assertThat(broker.values("shop/one", 0)).isEqualTo(numbers(0, 1_000));
    }

    @Test
    void batchesRecordsThatComeWhileOthersAreOnTheirWay() {
        Publisher publisher = client.publisher("shop/one");
        List<CompletableFuture<Receipt>> receipts = publish(publisher, 0, 20_000);
        receipts.forEach(CompletableFuture::join);
        assertThat(broker.batches("shop/one", 0)).isLessThan(4_000);
    }

    @Test
    void manyUnansweredPartitionsCollectTheirRecordsAndHoldNoOtherBack() {
        int slow = 600;
        broker.stream("shop/wide", slow + 1).onProduce =
                batch -> batch.values().contains("quick") ? OnProduce.APPLY : OnProduce.IGNORE;
        Publisher publisher = client.publisher("shop/wide");
        List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
        for (int i = 0; i < slow; i++) {
            receipts.add(publisher.publishAsync(Event.record(null, "0").partition(i)));
        }
        await().until(() -> broker.produceRequests.get() == slow);

        for (String value : numbers(1, 6)) {
            receipts.add(publisher.publishAsync(Event.record(null, value).partition(0)));
            publisher.publish(Event.record(null, "quick").partition(slow));
        }
        assertThat(broker.produceRequests).hasValue(slow + 5);

        broker.onProduce = batch -> OnProduce.APPLY;
        broker.hangUp();
        receipts.forEach(CompletableFuture::join);
        assertThat(broker.values("shop/wide", 0)).isEqualTo(numbers(0, 6));
        assertThat(broker.batches("shop/wide", 0)).isEqualTo(2);
    }

    @Test
    void sameKeyMeansSamePartition() {
        Publisher publisher = client.publisher("shop/orders");
        int partition = publisher.publish(Event.record("anna", "1")).partition();
        for (int i = 0; i < 20; i++) {
            assertThat(publisher.publish(Event.record("anna", "2")).partition())
                    .isEqualTo(partition);
        }
        assertThat(publisher.publish(Event.record("anna", "3").partition(2)).partition())
                .isEqualTo(2);
        assertThatThrownBy(() -> publisher.publish(Event.record("a", "b").partition(3)))
                .isInstanceOf(HadronException.Invalid.class)
                .hasMessageContaining("no partition 3");
    }

    /** A partition with waiting batches is full again as soon as it has room. */
    @Test
    void recordsWithoutKeySpreadWhileNodesAreSlow() {
        broker.onProduce = batch -> OnProduce.IGNORE;
        Publisher publisher =
                client.publisher(
                        "shop/orders", PublisherOptions.defaults().withBatchBytes(1 << 10));
        List<CompletableFuture<Receipt>> receipts = publish(publisher, 0, 20_000);
        await().until(() -> broker.produceRequests.get() >= 3 * 12);
        broker.onProduce = batch -> OnProduce.APPLY;
        broker.hangUp();
        receipts.forEach(CompletableFuture::join);
        for (int i = 0; i < 3; i++) {
            assertThat(broker.values("shop/orders", i)).hasSizeGreaterThan(4_000);
        }
    }

    @Test
    void recordsWithoutKeySpread() {
        Publisher publisher = client.publisher("shop/orders");
        for (int i = 0; i < 30; i++) {
            publisher.publish(Event.record(null, "x"));
        }
        for (int i = 0; i < 3; i++) {
            assertThat(broker.values("shop/orders", i)).hasSizeGreaterThan(5);
        }
    }

    @Test
    void unknownStreamFailsAtOnceByName() {
        // A client that retried until its timeout would exceed the limit of the test.
        try (HadronClient patient =
                HadronClient.builder(broker.url()).requestTimeout(Duration.ofHours(1)).connect()) {
            assertThatThrownBy(() -> patient.publisher("shop/nope"))
                    .isInstanceOf(HadronException.NotFound.class)
                    .hasMessageContaining("shop/nope")
                    .hasMessageContaining("UNKNOWN_STREAM");
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = Compression.class,
            names = {"NONE", "GZIP", "SNAPPY", "LZ4", "ZSTD"})
    void compresses(Compression compression) {
        Publisher publisher =
                client.publisher(
                        "shop/one", PublisherOptions.defaults().withCompression(compression));
        publish(publisher, 0, 5_000).forEach(CompletableFuture::join);
        assertThat(broker.values("shop/one", 0)).isEqualTo(numbers(0, 5_000));
    }

    @Test
    void aLargeRecordGetsABatchOfItsOwn() {
        broker.maxRecordBytes(8 << 20);
        Publisher publisher =
                client.publisher("shop/one", PublisherOptions.defaults().withBatchBytes(16 << 10));
        publish(publisher, 0, 10);
        byte[] large = new byte[3 << 20];
        Receipt receipt = publisher.publish(Event.record(null, large));
        assertThat(receipt.offset()).isEqualTo(10);
        assertThatThrownBy(() -> publisher.publish(Event.record(null, new byte[9 << 20])))
                .isInstanceOf(HadronException.Invalid.class)
                .hasMessageContaining("limit is " + (8 << 20));
    }

    @Test
    void aFullBufferRefusesOrWaits() throws Exception {
        broker.onProduce = p -> OnProduce.IGNORE;
        PublisherOptions small =
                within(Duration.ofMillis(500)).withBatchBytes(16 << 10).withBufferBytes(64 << 10);
        Publisher refusing = client.publisher("shop/one", small.withWhenFull(WhenFull.REFUSE));
        Event event = Event.record(null, new byte[10_000]);
        assertThatThrownBy(
                        () -> {
                            for (int i = 0; i < 100; i++) {
                                refusing.publish(
                                        event, ReceiptCallback.of("shop/one", r -> {}, e -> {}));
                            }
                        })
                .isInstanceOf(HadronException.Unavailable.class)
                .hasMessageContaining("BACKPRESSURE");
        assertThat(refusing.bufferedBytes()).isLessThanOrEqualTo(64 << 10);

        Publisher waiting =
                client.publisher("shop/one", small.withDeliveryTimeout(Duration.ofSeconds(60)));
        AtomicInteger published = new AtomicInteger();
        Thread thread =
                new Thread(() -> {
                    for (int i = 0; i < 50; i++) {
                        waiting.publish(
                                event,
                                ReceiptCallback.of(
                                        "shop/one", r -> published.incrementAndGet(), e -> {}));
                    }
                });
        thread.start();
        await().until(() -> waiting.bufferedBytes() > 40_000);
        broker.onProduce = p -> OnProduce.APPLY;
        broker.hangUp();
        thread.join();
        await().until(() -> published.get() == 50);
    }

    @Test
    void flushWaitsForAllThatWasPublished() {
        Publisher publisher = client.publisher("shop/orders");
        List<CompletableFuture<Receipt>> receipts = publish(publisher, 0, 5_000);
        publisher.flush();
        assertThat(receipts).allMatch(CompletableFuture::isDone);
    }

    @Test
    void closeFlushesAndLaterCallsAreRefused() {
        Publisher publisher = client.publisher("shop/orders");
        List<CompletableFuture<Receipt>> receipts = publish(publisher, 0, 1_000);
        publisher.close();
        assertThat(receipts).allMatch(CompletableFuture::isDone);
        assertThatThrownBy(() -> publisher.publish(Event.record("k", "v")))
                .isInstanceOf(HadronException.Closed.class);
        assertThat(publisher.publishAsync(Event.record("k", "v"))).isCompletedExceptionally();
    }

    @Test
    void aDroppedStreamFailsByName() throws Exception {
        Publisher publisher = client.publisher("shop/one");
        publisher.publish(Event.record("k", "v"));
        broker.dropStream("shop/one");
        HadronException error = failureOf(publisher.publishAsync(Event.record("k", "v")));
        assertThat(error.code()).isEqualTo(ErrorCode.UNKNOWN_STREAM);
        assertThat(error).hasMessageContaining("shop/one");
    }

    @Test
    void manyThreadsShareBatches() throws Exception {
        Publisher publisher = client.publisher("shop/orders");
        List<Thread> threads = new ArrayList<>();
        for (int t = 0; t < 8; t++) {
            int number = t;
            Thread thread =
                    new Thread(() -> {
                        for (int i = 0; i < 200; i++) {
                            publisher.publish(Event.record("k" + i, number + "-" + i));
                        }
                    });
            thread.start();
            threads.add(thread);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        List<String> all = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            all.addAll(broker.values("shop/orders", i));
        }
        assertThat(all).hasSize(1_600).doesNotHaveDuplicates();
    }

    @Test
    void aCallbackMayPublishButNotWait() {
        Publisher publisher = client.publisher("shop/one");
        CompletableFuture<String> seen = new CompletableFuture<>();
        publisher.publish(
                Event.record("k", "1"),
                ReceiptCallback.of(
                        "shop/one",
                        r -> {
                            publisher.publishAsync(Event.record("k", "2"));
                            try {
                                publisher.publish(Event.record("k", "3"));
                                seen.complete("waited");
                            } catch (IllegalStateException e) {
                                seen.complete("refused");
                            }
                        },
                        e -> seen.completeExceptionally(e)));
        assertThat(seen.join()).isEqualTo("refused");
        publisher.flush();
        assertThat(broker.values("shop/one", 0)).containsExactly("1", "2");
    }

    @Test
    void cloudEventsTravelAsHeaders() {
        Event event =
                Event.ofType("order.created", "{}")
                        .key("anna")
                        .id("o-1")
                        .source("/shop")
                        .header("x", "y");
        client.publisher("shop/one").publish(event);
        client.publisher("shop/one").publish(Event.ofType("order.created", "{}"));
        try (Reader reader = client.reader("shop/one").open()) {
            Message first = reader.poll(Duration.ofSeconds(30));
            assertThat(first.type()).isEqualTo("order.created");
            assertThat(first.id()).isEqualTo("o-1");
            assertThat(first.source()).isEqualTo("/shop");
            assertThat(first.header("content-type")).isEqualTo("application/json");
            assertThat(first.header("ce_specversion")).isEqualTo("1.0");
            assertThat(first.header("x")).isEqualTo("y");
            assertThat(first.keyText()).isEqualTo("anna");
            Message second = reader.poll(Duration.ofSeconds(30));
            assertThat(second.id()).isNotEmpty();
            assertThat(second.source()).isEqualTo("hadron-java");
        }
    }

    @Test
    void aBurstIsOneBatch() {
        Publisher publisher =
                client.publisher(
                        "shop/one",
                        PublisherOptions.defaults().withBatchDelay(Duration.ofSeconds(20)));
        Publisher other = client.publisher("shop/orders");
        List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
        ClientTools.burst(
                publisher,
                () -> {
                    for (int i = 0; i < 10; i++) {
                        receipts.add(publisher.publishAsync(Event.record(null, "" + i)));
                        other.publish(Event.record(null, "gives the event loop a turn"));
                    }
                });
        assertOffsets(receipts, 0);
        assertThat(broker.batches("shop/one", 0)).isOne();
    }
}
