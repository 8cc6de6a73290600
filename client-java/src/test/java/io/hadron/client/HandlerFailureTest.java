package io.hadron.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hadron.client.fake.FakeBroker;
import java.io.IOError;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.ServiceConfigurationError;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Whatever a handler throws, the other messages are handled, or the subscription reports its end.
 */
@Timeout(60)
class HandlerFailureTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final Set<String> handled = ConcurrentHashMap.newKeySet();
    private FakeBroker broker;
    private HadronClient client;

    private static final class Broken {
        static final int VALUE = fail();

        private static int fail() {
            throw new IllegalStateException("a class that can not be initialized");
        }
    }

    /** An exception that cannot even be printed. */
    private static final class Mute extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new IllegalStateException("no text");
        }
    }

    @BeforeEach
    void start() {
        broker = new FakeBroker().stream("shop/one", 1).group("shop/one", "billing");
        client = HadronClient.connect(broker.url());
        try (Publisher publisher = client.publisher("shop/one")) {
            for (int i = 0; i < 20; i++) {
                publisher.publishAsync(Event.record(null, "v" + i));
            }
        }
    }

    @AfterEach
    void stop() {
        client.close();
        broker.close();
    }

    /** Throws a checked exception without declaring it, as Kotlin and Scala can. */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> Outcome sneak(Throwable error) throws E {
        throw (E) error;
    }

    private Subscription subscribe(Map<String, Function<Delivery, @Nullable Outcome>> bad) {
        return client.subscription("shop/one")
                .group("billing")
                .parallelism(1)
                .onError((what, error) -> {
                    errors.add(error);
                    throw new AssertionError("a listener that fails");
                })
                .handle(delivery -> {
                    var fails = bad.get(delivery.valueText());
                    if (fails != null && delivery.attempt() == 1) {
                        return fails.apply(delivery);
                    }
                    handled.add(delivery.valueText());
                    return Outcome.ack();
                });
    }

    @Test
    void nothingThatAHandlerThrowsEndsItsWorker() {
        Map<String, Function<Delivery, @Nullable Outcome>> bad =
                Map.of(
                        "v1", d -> sneak(new IOError(new IOException("the application's disk"))),
                        "v3", d -> sneak(new ServiceConfigurationError("none")),
                        "v5", d -> Outcome.reject("" + Broken.VALUE),
                        "v7", d -> sneak(new IOException("checked, and not declared")),
                        "v9", d -> sneak(new InterruptedException("asked to stop")),
                        "v11", d -> null,
                        "v13", d -> sneak(new Mute()),
                        "v15", d -> sneak(new StackOverflowError()),
                        "v17", d -> sneak(new Error("any other")));
        try (Subscription subscription = subscribe(bad)) {
            await().atMost(SOON).until(() -> handled.size() == 20);
            assertThat(errors).hasSize(9);
        }
    }

    @Test
    void outOfMemoryEndsTheSubscriptionVisibly() {
        try (Subscription subscription =
                subscribe(Map.of("v3", d -> sneak(new OutOfMemoryError("Java heap space"))))) {
            assertThatThrownBy(subscription::await)
                    .isInstanceOf(HadronException.class)
                    .hasMessageContaining("java.lang.OutOfMemoryError")
                    .hasRootCauseInstanceOf(OutOfMemoryError.class);
            await().atMost(SOON).until(() -> errors.size() == 2);
            assertThat(handled).doesNotContain("v3");
        }
        try (Consumer other = client.subscription("shop/one").group("billing").open()) {
            assertThat(other.poll(SOON)).as("what it held went back").isNotNull();
        }
    }

    @Test
    void aHandlerMayCloseItsSubscription() throws InterruptedException {
        CompletableFuture<Subscription> own = new CompletableFuture<>();
        own.complete(
                subscribe(
                        Map.of(
                                "v0",
                                d -> {
                                    own.join().close();
                                    return Outcome.ack();
                                })));
        assertThat(own.join().await(SOON)).isTrue();
        assertThat(errors).isEmpty();
        try (Consumer other = client.subscription("shop/one").group("billing").open()) {
            assertThat(other.poll(SOON).valueText()).isEqualTo("v1");
        }
    }
}
