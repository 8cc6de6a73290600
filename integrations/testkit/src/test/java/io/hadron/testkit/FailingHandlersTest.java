package io.hadron.testkit;

import static io.hadron.testkit.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Subscription;
import io.hadron.client.SubscriptionBuilder;
import io.hadron.client.Transaction;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TransactionLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailingHandlersTest extends LocalTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Event EVENT = Event.record(null, "v");

    private SubscriptionBuilder group() {
        hadron.applyYaml("{kind: Group, metadata: {name: g}, spec: {stream: in}}");
        return hadron.subscription("in").group("g");
    }

    @Test
    void aForgottenTransactionReturnsItsCredit() {
        publish("k", "v");
        Consumer consumer = group().maxInFlight(1).open();
        Transaction forgotten = consumer.poll(SOON).begin();
        await().until(() ->
                hadron.admin().group("g").partitions().getFirst().counts().locked() == 1);
        hadron.outcomeOf(forgotten.id());
        assertThat(consumer.poll(SOON)).isNotNull();
    }

    @Test
    void anAckDoesNotOutliveItsFailedTransaction() {
        publish("k", "v");
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        group().handle(order -> {
            try (Transaction tx = order.begin()) {
                assertFails(ErrorCode.UNKNOWN_STREAM, () -> tx.publish("missing", EVENT));
            }
            attempts.add(order.attempt());
            return Outcome.ack();
        });
        awaitSecond(attempts);
    }

    @Test
    void aFailureBeforeTheAckStopsTheHandlersAck() {
        publish("k", "v");
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        group().handle(order -> {
            try (Transaction tx = hadron.begin()) {
                assertFails(ErrorCode.UNKNOWN_STREAM, () -> tx.publish("missing", EVENT));
            }
            attempts.add(order.attempt());
            return Outcome.ack();
        });
        awaitSecond(attempts);
    }

    @Test
    void anExceptionRollsTheOpenTransactionBack() {
        publish("k", "v");
        List<Transaction> begun = new CopyOnWriteArrayList<>();
        group().onError((_, _) -> {})
                .handle(order -> {
                    begun.add(order.begin());
                    throw new IllegalStateException("a bug");
                });
        await().until(() -> {
            hadron.advance(Duration.ofMillis(100));
            return begun.size() > 1;
        });
        assertFails(ErrorCode.TRANSACTION_ENDED, begun.getFirst()::commit);
    }

    @Test
    void aHandlerWaitsForRoomWithoutLosingAnAttempt() {
        List<Transaction> others =
                Stream.generate(hadron::begin).limit(TransactionLimits.OPEN_PER_CHANNEL).toList();
        others.forEach(Transaction::id);
        publish("k", "v");
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        group().handle(order -> {
            attempts.add(order.attempt());
            try (Transaction tx = order.begin()) {
                tx.publish("out", EVENT);
                tx.commit();
            }
            return Outcome.ack();
        });
        await().until(() -> attempts.size() > 1);
        others.getFirst().rollback();
        await().until(() -> !values("out").isEmpty());
        assertThat(attempts).containsOnly(1);
    }

    @Test
    void hungHandlersAreNamed() {
        publish("k", "v");
        group();
        List<String> notices = new CopyOnWriteArrayList<>();
        CountDownLatch wake = new CountDownLatch(1);
        try (HadronClient client =
                HadronClient.builder(hadron.url())
                        .requestTimeout(Duration.ofSeconds(1))
                        .onNotice(notices::add)
                        .connect()) {
            client.subscription("in")
                    .group("g")
                    .handle(_ -> {
                        wake.await();
                        return Outcome.ack();
                    });
            client.topics().subscribe("news", _ -> wake.await());
            hadron.topics().publish("news", EVENT);
            try {
                await().untilAsserted(() ->
                        assertThat(notices)
                                .anyMatch(text -> text.contains("group g has not returned"))
                                .anyMatch(text -> text.contains("news has not returned")));
            } finally {
                wake.countDown();
            }
        }
    }

    private void awaitSecond(List<Integer> attempts) {
        await().until(() -> {
            hadron.advance(Duration.ofSeconds(1));
            return attempts.contains(2);
        });
    }

    @Test
    void aClosingResponderGetsNothingNewAndStillReplies() throws InterruptedException {
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch wake = new CountDownLatch(1);
        Subscription responder =
                hadron.topics()
                        .respond(
                                "price",
                                _ -> {
                                    busy.countDown();
                                    wake.await();
                                    return EVENT;
                                });
        var running = hadron.topics().requestAsync("price", EVENT, Duration.ofMinutes(1));
        busy.await();
        Thread closing = Thread.ofPlatform().start(responder::close);
        await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);
        try {
            assertFails(
                    ErrorCode.NO_RESPONDER, () -> hadron.topics().request("price", EVENT, SOON));
        } finally {
            wake.countDown();
        }
        closing.join();
        assertThat(running.join().valueText()).isEqualTo("v");
    }

    @Test
    void anExpiredRequestIsSkipped() {
        CountDownLatch wake = new CountDownLatch(1);
        List<String> served = new CopyOnWriteArrayList<>();
        hadron.topics()
                .respond(
                        "price",
                        request -> {
                            wake.await();
                            served.add(request.valueText());
                            return EVENT;
                        });
        var _ = hadron.topics().requestAsync("price", EVENT, SOON);
        var _ =
                hadron.topics()
                        .requestAsync("price", Event.record(null, "late"), Duration.ofMillis(1));
        hadron.settle();
        assertFails(
                ErrorCode.TIMEOUT,
                () -> hadron.topics().request("price", EVENT, Duration.ofMillis(100)));
        wake.countDown();
        hadron.topics().request("price", EVENT);
        assertThat(served).doesNotContain("late");
    }
}
