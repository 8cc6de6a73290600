package io.hadron.client;

import static io.hadron.client.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.fake.FakeBroker;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocking calls in callbacks fail, since callbacks run on threads that the client needs. */
@Timeout(60)
class CallbackThreadTest {
    private FakeBroker broker;
    private HadronClient client;
    private Publisher publisher;
    private io.hadron.client.Consumer consumer;
    private Reader reader;

    @BeforeEach
    void start() {
        broker = new FakeBroker().stream("shop/one", 1).group("shop/one", "g");
        // With two event loops, a callback on one could wait for the other. If both did so, the
        // client would hang.
        client = HadronClient.builder(broker.url()).eventLoops(2).connect();
        publisher = client.publisher("shop/one");
        consumer = client.subscription("shop/one").group("g").open();
        reader = client.reader("shop/one").open();
    }

    @AfterEach
    void stop() {
        client.close();
        broker.close();
    }

    private CompletableFuture<Void> inCallback(Runnable action) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        publisher.publish(
                Event.record("k", "v"),
                ReceiptCallback.of(
                        "shop/one",
                        receipt -> {
                            try {
                                action.run();
                                done.complete(null);
                            } catch (RuntimeException e) {
                                done.completeExceptionally(e);
                            }
                        },
                        done::completeExceptionally));
        return done;
    }

    private static final Map<String, Consumer<CallbackThreadTest>> WAITING =
            new TreeMap<>(
                    Map.ofEntries(
                            Map.entry("publish", t -> t.publisher.publish(Event.record("k", "w"))),
                            Map.entry("flush", t -> t.publisher.flush()),
                            Map.entry("publisher", t -> t.client.publisher("shop/one")),
                            Map.entry("admin", t -> t.client.admin().status()),
                            Map.entry("reader", t -> t.client.reader("shop/one").open()),
                            Map.entry(
                                    "subscription",
                                    t -> t.client.subscription("shop/one").group("g").open()),
                            Map.entry(
                                    "createGroup",
                                    t ->
                                            t.client
                                                    .subscription("shop/one")
                                                    .group("h")
                                                    .createGroup()
                                                    .open()),
                            Map.entry("poll", t -> t.consumer.poll(Duration.ofDays(1))),
                            Map.entry(
                                    "pollBatch", t -> t.consumer.pollBatch(2, Duration.ofDays(1))),
                            Map.entry("read", t -> t.reader.poll(Duration.ofDays(1)))));

    static Stream<String> waiting() {
        return WAITING.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("waiting")
    void whatWaitsIsRefusedThere(String call) {
        assertThatThrownBy(() -> inCallback(() -> WAITING.get(call).accept(this)).join())
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(IllegalStateException.class)
                .hasMessageContaining("thenAcceptAsync");
        assertThat(publisher.publish(Event.record("k", "after")).partition()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"publisher", "consumer", "reader"})
    void closingWorksThere(String what) {
        AutoCloseable part =
                switch (what) {
                    case "publisher" -> client.publisher("shop/one");
                    case "consumer" -> consumer;
                    default -> reader;
                };
        inCallback(() -> close(part)).orTimeout(30, TimeUnit.SECONDS).join();
        assertThat(publisher.publish(Event.record("k", "after")).partition()).isZero();
    }

    @Test
    void theWholeClientClosesThere() {
        CompletableFuture<Receipt> held = new CompletableFuture<>();
        inCallback(
                        () -> {
                            publisher
                                    .publishAsync(Event.record("k", "held"))
                                    .whenComplete((receipt, error) -> {
                                        if (error == null) {
                                            held.complete(receipt);
                                        } else {
                                            held.completeExceptionally(error);
                                        }
                                    });
                            client.close();
                        })
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
        assertThat(held.orTimeout(30, TimeUnit.SECONDS).join().offset()).isEqualTo(1);
        await().until(() -> broker.values("shop/one", 0).size() == 2);
        assertThatThrownBy(() -> client.publisher("shop/one"))
                .isInstanceOfSatisfying(
                        HadronException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.CANCELLED));
    }

    @Test
    void aSubscriptionClosesThereWhileItsHandlerPublishes() {
        CompletableFuture<Receipt> handled = new CompletableFuture<>();
        Subscription running =
                client.subscription("shop/one")
                        .group("g")
                        .handle(delivery -> {
                            handled.complete(publisher.publish(Event.record("k", "by handler")));
                            return Outcome.ack();
                        });
        consumer.close();
        inCallback(running::close).orTimeout(30, TimeUnit.SECONDS).join();
        assertThat(publisher.publish(Event.record("k", "after")).partition()).isZero();
    }

    private static void close(AutoCloseable part) {
        try {
            part.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
