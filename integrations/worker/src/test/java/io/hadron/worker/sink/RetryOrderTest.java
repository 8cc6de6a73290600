package io.hadron.worker.sink;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;
import io.hadron.worker.OneConnector;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A retry leaves no old price in the other system, unless the operator decides so. */
class RetryOrderTest {
    @AutoClose private static final TestCluster CLUSTER = TestCluster.start();

    @AutoClose private final Tenant tenant = CLUSTER.namespace();
    private final OneConnector connector = new OneConnector(tenant);
    private final Shop shop = new Shop();

    /** Fails for the prices that begin with "bad", until it is mended. */
    private static final class Shop implements SinkFactory, Sink {
        final Map<String, String> prices = new ConcurrentHashMap<>();
        volatile @Nullable Exception failure = new Fatal("No.");

        @Override
        public String name() {
            return "shop";
        }

        @Override
        public Sink open(Context context) {
            return this;
        }

        @Override
        public void write(List<Message> batch, Emitter out) throws Exception {
            for (Message message : batch) {
                String price = String.valueOf(message.valueText());
                Exception now = failure;
                if (now != null && price.startsWith("bad")) {
                    throw now;
                }
                prices.put(String.valueOf(message.keyText()), price);
            }
        }
    }

    @BeforeEach
    void startSink() {
        connector.apply("sink: shop, input: in");
        tenant.worker(
                tenant.options("w")
                        .timing(OneConnector.withLastRetry(Duration.ofMinutes(1)))
                        .factories(shop));
    }

    private void publishUntilParked(int parked, String... prices) {
        connector.publish(
                Stream.of(prices)
                        .map(price -> price.split("=", -1))
                        .map(price -> Event.record(price[0], price[1])));
        connector.awaitLag(0);
        await("the parking", () -> connector.parkedCount() == parked);
        shop.failure = null;
    }

    @Test
    void onlyTheRecordsThatNoLaterOneHasPassedAreSentWithoutADecision() {
        publishUntilParked(3, "lamp=bad1", "desk=1", "desk=bad2", "lamp=2", "desk=bad3");

        assertThatThrownBy(connector::retry).hasMessageContaining("1 record stays parked");
        await("the retry", () -> "bad3".equals(shop.prices.get("desk")));
        assertThatThrownBy(connector::retry).hasMessageContaining("after 0 retried");
        assertThat(shop.prices).containsEntry("lamp", "2");

        connector.retryOutOfOrder();
        await("the old price", () -> "bad1".equals(shop.prices.get("lamp")));
    }

    @Test
    void aRecordStaysParkedIfTheInputCannotTellOrTheSinkIsPaused() {
        publishUntilParked(1, "lamp=bad1");
        connector.pause();
        assertThatThrownBy(connector::retry).hasMessageContaining("is paused");
        connector.resume();

        tenant.client().admin().trim(tenant.name() + "/in", 0, -1);

        assertThatThrownBy(connector::retry).hasMessageContaining("no longer shows");
    }

    @Test
    void aRetriedRecordThatFailsIsParkedAgainInsteadOfWaitingForNewerOnes() {
        publishUntilParked(1, "lamp=bad1");
        shop.failure = new IOException("500");

        connector.retry();

        await("the second parking", () -> connector.parkedCount() == 1);
    }
}
