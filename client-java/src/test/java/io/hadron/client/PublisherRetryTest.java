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
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A publisher whose batches are lost, refused or not answered in time. */
@Timeout(120)
class PublisherRetryTest {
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
    void aLostAckIsNoDuplicate() {
        AtomicInteger calls = new AtomicInteger();
        broker.onProduce =
                p -> calls.incrementAndGet() == 1 ? OnProduce.APPLY_AND_HANG_UP : OnProduce.APPLY;
        Receipt receipt = client.publisher("shop/one").publish(Event.record("k", "v"));
        assertThat(receipt).isEqualTo(new Receipt("shop/one", 0, 0, true));
        assertThat(broker.values("shop/one", 0)).containsExactly("v");
    }

    @ParameterizedTest
    @EnumSource(
            value = OnProduce.class,
            names = {"HANG_UP", "APPLY_AND_HANG_UP", "OVERLOADED", "NOT_LEADER", "STORAGE_FULL"})
    void keepsOrderAndCountThroughFailures(OnProduce failure) {
        // Fail at random: if every n-th batch failed, it could always be the first batch of a
        // window.
        Random random = new Random(7);
        broker.onProduce = p -> random.nextInt(7) == 3 ? failure : OnProduce.APPLY;
        Publisher publisher =
                client.publisher("shop/one", PublisherOptions.defaults().withBatchBytes(1 << 10));
        List<CompletableFuture<Receipt>> receipts = publish(publisher, 0, 2_000);
        receipts.forEach(CompletableFuture::join);
        assertThat(broker.values("shop/one", 0)).isEqualTo(numbers(0, 2_000));
        assertOffsets(receipts, 0);
    }

    @Test
    void aKilledBrokerShowsOnlyAsLatency() {
        Publisher publisher = client.publisher("shop/orders");
        List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            receipts.addAll(publish(publisher, round * 500, (round + 1) * 500));
            broker.kill();
            receipts.addAll(publish(publisher, 10_000 + round, 10_001 + round));
            broker.restart();
        }
        receipts.forEach(CompletableFuture::join);
        int total = 0;
        for (int i = 0; i < 3; i++) {
            List<String> values = broker.values("shop/orders", i);
            assertThat(values).doesNotHaveDuplicates();
            total += values.size();
        }
        assertThat(total).isEqualTo(1_503);
    }

    @Test
    void expiryOfWhatWasNeverSentIsDefinite() throws Exception {
        Publisher publisher = client.publisher("shop/one", within(Duration.ofMillis(300)));
        broker.kill();
        // The first record may still be sent on the dying connection.
        failureOf(publisher.publishAsync(Event.record("k", "v")));
        HadronException error = failureOf(publisher.publishAsync(Event.record("k", "v")));
        assertThat(error).isInstanceOf(HadronException.Unavailable.class);
        assertThat(error.outcome()).isEqualTo(HadronException.Outcome.DEFINITE);
        assertThat(error)
                .hasMessageContaining("shop/one/0")
                .hasMessageContaining("300 ms")
                .hasMessageContaining("last problem");
    }

    @Test
    @Tag("slow")
    void expiryWithoutAnswerIsUnknownAndLaterBatchesWork() throws Exception {
        broker.onProduce = p -> OnProduce.IGNORE;
        // The next record must succeed within this time too.
        Publisher publisher = client.publisher("shop/one", within(Duration.ofSeconds(3)));
        HadronException error = failureOf(publisher.publishAsync(Event.record("k", "lost")));
        assertThat(error).isInstanceOf(HadronException.TimedOut.class);
        assertThat(error.outcome()).isEqualTo(HadronException.Outcome.UNKNOWN);
        broker.onProduce = p -> OnProduce.APPLY;
        broker.hangUp();
        // A record on the dying connection would have an unknown outcome too.
        await().atMost(Duration.ofSeconds(60)).until(() -> broker.connections.get() > 1);
        Receipt receipt = publisher.publish(Event.record("k", "next"));
        assertThat(receipt.offset()).isZero();
        assertThat(broker.values("shop/one", 0)).containsExactly("next");
    }

    @Test
    void whatWasAppliedBehindAnExpiredBatchIsNotPublishedTwice() throws Exception {
        // A slow machine can miss the time between the two deadlines. Then the time is doubled.
        Duration timeout = Duration.ofMillis(600);
        while (!retriesBehindAnExpiredBatch(timeout)) {
            timeout = timeout.multipliedBy(2);
            assertThat(timeout).isLessThan(Duration.ofSeconds(20));
        }
    }

    /**
     * The broker stores two batches but answers neither. The first expires, then the connection
     * breaks. The broker must recognize the second batch by its old sequence number.
     *
     * @return false if the second batch did not wait at that moment
     */
    private boolean retriesBehindAnExpiredBatch(Duration timeout) throws Exception {
        int before = broker.values("shop/one", 0).size();
        broker.onProduce = p -> OnProduce.APPLY_IN_SILENCE;
        Publisher publisher =
                client.publisher("shop/one", within(timeout).withBatchDelay(Duration.ZERO));
        CompletableFuture<Receipt> first = publisher.publishAsync(Event.record("k", "1"));
        await().pollDelay(timeout.dividedBy(3))
                .until(() -> broker.values("shop/one", 0).size() > before || first.isDone());
        long begun = System.nanoTime();
        CompletableFuture<Receipt> second = publisher.publishAsync(Event.record("k", "2"));
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> broker.values("shop/one", 0).size() > before + 1 || first.isDone());
        boolean bothWaited = !first.isDone();
        HadronException expired = failureOf(first);
        broker.onProduce = p -> OnProduce.APPLY;
        broker.hangUp();
        Throwable failure = second.handle((receipt, thrown) -> thrown).join();
        if (!bothWaited || failure instanceof HadronException.TimedOut) {
            List<String> stored = broker.values("shop/one", 0);
            assertThat(stored.subList(before, stored.size())).doesNotHaveDuplicates();
            if (bothWaited) {
                assertThat(Duration.ofNanos(System.nanoTime() - begun))
                        .as("the second batch had its own time")
                        .isGreaterThanOrEqualTo(timeout);
            }
            return false;
        }
        assertThat(expired.outcome()).isEqualTo(HadronException.Outcome.UNKNOWN);
        assertThat(second.join()).isEqualTo(new Receipt("shop/one", 0, before + 1, true));
        publisher.publish(Event.record("k", "3"));
        List<String> values = broker.values("shop/one", 0);
        assertThat(values.subList(before, values.size())).containsExactly("1", "2", "3");
        return true;
    }

    @Test
    void aRefusedBatchDoesNotStopThoseBehindIt() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        broker.onProduce =
                p -> calls.incrementAndGet() == 1 ? OnProduce.RECORD_TOO_LARGE : OnProduce.APPLY;
        Publisher publisher =
                client.publisher(
                        "shop/one", PublisherOptions.defaults().withBatchDelay(Duration.ZERO));
        List<CompletableFuture<Receipt>> receipts = publish(publisher, 0, 1);
        await().until(() -> broker.produceRequests.get() > 0);
        receipts.addAll(publish(publisher, 1, 300));
        HadronException refused = failureOf(receipts.get(0));
        assertThat(refused.code()).isEqualTo(ErrorCode.RECORD_TOO_LARGE);
        assertThat(refused.outcome()).isEqualTo(HadronException.Outcome.DEFINITE);
        publisher.flush();
        List<String> published = new ArrayList<>();
        for (int i = 0; i < receipts.size(); i++) {
            if (!receipts.get(i).isCompletedExceptionally()) {
                published.add(Integer.toString(i));
            }
        }
        assertThat(published).hasSizeGreaterThan(200);
        assertThat(broker.values("shop/one", 0)).isEqualTo(published);
    }

    @Test
    void aForgottenProducerGetsANewIdentity() {
        Publisher publisher = client.publisher("shop/one");
        publish(publisher, 0, 10).forEach(CompletableFuture::join);
        broker.forgetProducers("shop/one");
        publish(publisher, 10, 20).forEach(CompletableFuture::join);
        assertThat(broker.values("shop/one", 0)).isEqualTo(numbers(0, 20));
    }

    @Test
    void waitsForALeader() throws Exception {
        Publisher publisher = client.publisher("shop/one");
        publisher.publish(Event.record("k", "1"));
        broker.knowsLeaders = false;
        broker.onProduce = p -> OnProduce.NOT_LEADER;
        CompletableFuture<Receipt> receipt = publisher.publishAsync(Event.record("k", "2"));
        assertThatThrownBy(() -> receipt.get(200, TimeUnit.MILLISECONDS))
                .isInstanceOf(java.util.concurrent.TimeoutException.class);
        broker.onProduce = p -> OnProduce.APPLY;
        broker.knowsLeaders = true;
        assertThat(receipt.get().offset()).isEqualTo(1);
    }

    @Test
    void anOldRefusalDoesNotFailTheNextRecord() {
        List<Method> asked = new CopyOnWriteArrayList<>();
        Publisher other = client.publisher("shop/orders");
        other.publish(Event.record("k", "v"));
        broker.refuse = m -> m == Method.WATCH_METADATA ? ErrorCode.FORBIDDEN : null;
        Publisher publisher = client.publisher("shop/one");
        publisher.publish(Event.record("k", "before"));

        broker.refuse =
                m -> {
                    asked.add(m);
                    return ErrorCode.FORBIDDEN;
                };
        assertThatThrownBy(() -> publisher.publish(Event.record("k", "refused")))
                .isInstanceOf(HadronException.Unauthorized.class);
        // The answer to the other publisher follows all requests that the refusal has caused.
        assertThatThrownBy(() -> other.publish(Event.record("k", "v")))
                .isInstanceOf(HadronException.Unauthorized.class);
        assertThat(asked).doesNotContain(Method.METADATA, Method.ALLOCATE_PRODUCER);

        broker.refuse = m -> null;
        publisher.publish(Event.record("k", "after"));
        assertThat(broker.values("shop/one", 0)).containsExactly("before", "after");
    }
}
