package io.hadron.worker.rate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Consumer;
import io.hadron.client.HadronException;
import io.hadron.core.model.Owned;
import io.hadron.worker.OneConnector;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.report.Activity;
import io.hadron.worker.report.Scrubber;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RateLimitTest {
    private static final TestCluster CLUSTER = TestCluster.start();
    private final Tenant tenant = CLUSTER.namespace();
    private final OneConnector connector = new OneConnector(tenant);

    @AfterEach
    void stopWorkers() {
        tenant.close();
    }

    @AfterAll
    static void stopNode() {
        CLUSTER.close();
    }

    private RateMessage message(int lastAttempt) {
        connector.apply("sink: test, input: in, rate: 10");
        return new RateMessage(
                tenant.client(), tenant.document("c").owned(Owned.RATE), lastAttempt);
    }

    private static RateLimit limit(RateMessage message, double rate) {
        return RateLimit.start(
                message, rate, "w", new Activity("Connector", "c", 1, new Scrubber()));
    }

    @Test
    void aRateBelowTenHoldsWhileItsMessageIsReplaced() throws Exception {
        RateMessage message = message(2);
        long begun = System.nanoTime();
        try (RateLimit limit = limit(message, 8)) {
            for (int i = 0; i < 5; i++) {
                limit.acquire();
            }
        }
        assertThat(Duration.ofNanos(System.nanoTime() - begun))
                .isGreaterThan(Duration.ofMillis(450));
        assertThat(
                        tenant.client()
                                .admin()
                                .group(message.stream())
                                .partitions()
                                .getFirst()
                                .totals()
                                .acked())
                .isGreaterThanOrEqualTo(2);
    }

    @Test
    void aFrozenHolderLosesTheMessageAndADeletedRateAllowsNoCall() throws Exception {
        RateMessage message = message(RateMessage.LAST_ATTEMPT);
        message.ensure();
        try (Consumer frozen = message.subscribe("frozen", (_, _) -> {});
                RateLimit limit = limit(message, 0.001)) {
            assertThat(frozen.poll(Duration.ofMinutes(1))).isNotNull();
            limit.acquire();
            connector.apply("sink: test, input: in");
            assertThatThrownBy(limit::acquire).hasCauseInstanceOf(HadronException.NotFound.class);
        }
    }
}
