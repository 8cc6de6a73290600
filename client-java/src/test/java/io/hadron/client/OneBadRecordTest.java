package io.hadron.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hadron.client.fake.FakeBroker;
import io.hadron.client.fake.OnProduce;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.Compression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Callers share batches. If a node refuses a batch because of one record, the other records must
 * still be published.
 */
@Timeout(60)
class OneBadRecordTest {
    private FakeBroker broker;
    private HadronClient client;

    @BeforeEach
    void start() {
        broker = new FakeBroker().stream("shop/one", 1);
        client = HadronClient.connect(broker.url());
    }

    @AfterEach
    void stop() {
        client.close();
        broker.close();
    }

    private static PublisherOptions inCompany(Compression compression) {
        return PublisherOptions.defaults()
                .withBatchDelay(Duration.ofMillis(200))
                .withBatchBytes(2_048)
                .withCompression(compression);
    }

    private static HadronException failureOf(CompletableFuture<Receipt> receipt) {
        return (HadronException)
                catchThrowableOfType(CompletionException.class, receipt::join).getCause();
    }

    @ParameterizedTest
    @EnumSource(
            value = Compression.class,
            names = {"NONE", "LZ4"})
    void failsAlone(Compression compression) {
        broker.onProduce =
                batch ->
                        batch.values().contains("bad")
                                ? OnProduce.RECORD_TOO_LARGE
                                : OnProduce.APPLY;
        List<CompletableFuture<Receipt>> good = new ArrayList<>();
        List<CompletableFuture<Receipt>> bad = new ArrayList<>();
        try (Publisher publisher = client.publisher("shop/one", inCompany(compression))) {
            for (int i = 0; i < 1_000; i++) {
                if (i == 0 || i == 500 || i == 501 || i == 999) {
                    bad.add(publisher.publishAsync(Event.record("k", "bad")));
                }
                good.add(publisher.publishAsync(Event.record("k", Integer.toString(i))));
            }
            publisher.flush();
            assertThat(good).allMatch(CompletableFuture::isDone);
        }
        for (int i = 0; i < good.size(); i++) {
            assertThat(good.get(i).join().offset()).isEqualTo(i);
        }
        assertThat(broker.values("shop/one", 0))
                .isEqualTo(IntStream.range(0, 1_000).mapToObj(Integer::toString).toList());
        for (CompletableFuture<Receipt> each : bad) {
            HadronException error = failureOf(each);
            assertThat(error.code()).isEqualTo(ErrorCode.RECORD_TOO_LARGE);
            assertThat(error.outcome()).isEqualTo(HadronException.Outcome.DEFINITE);
            assertThat(error).hasMessageContaining("1 record ");
        }
    }

    /**
     * The node may have stored the batch at the first attempt. So a refused retry does not show
     * whether the records are stored.
     */
    @Test
    void isNotLookedForInWhatMayBeThere() {
        AtomicInteger attempts = new AtomicInteger();
        broker.onProduce =
                batch ->
                        attempts.getAndIncrement() == 0
                                ? OnProduce.APPLY_AND_HANG_UP
                                : OnProduce.RECORD_TOO_LARGE;
        try (Publisher publisher = client.publisher("shop/one", inCompany(Compression.NONE))) {
            CompletableFuture<Receipt> first = publisher.publishAsync(Event.record("k", "0"));
            HadronException error = failureOf(first.orTimeout(30, TimeUnit.SECONDS));
            assertThat(error.outcome()).isEqualTo(HadronException.Outcome.UNKNOWN);
        }
        assertThat(broker.values("shop/one", 0)).containsExactly("0");
    }

    @ParameterizedTest
    @EnumSource(
            value = OnProduce.class,
            names = {"APPLY", "RECORD_TOO_LARGE"})
    void anErrorInACallbackHoldsUpNoOtherRecord(OnProduce answer) {
        broker.onProduce = batch -> answer;
        ReceiptCallback broken =
                ReceiptCallback.of(
                        "shop/one",
                        receipt -> {
                            throw new AssertionError(receipt);
                        },
                        error -> {
                            throw new AssertionError(error);
                        });
        try (Publisher publisher = client.publisher("shop/one", inCompany(Compression.NONE))) {
            List<CompletableFuture<Receipt>> others = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                publisher.publish(Event.record("k", "broken"), broken);
                others.add(publisher.publishAsync(Event.record("k", "other")));
            }
            for (CompletableFuture<Receipt> other : others) {
                assertThat(other.handle((receipt, error) -> error == null))
                        .succeedsWithin(Duration.ofSeconds(30))
                        .isEqualTo(answer == OnProduce.APPLY);
            }
        }
    }
}
