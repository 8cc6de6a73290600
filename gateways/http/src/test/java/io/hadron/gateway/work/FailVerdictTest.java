package io.hadron.gateway.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.gateway.TestNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdicts that do not finish the work. */
class FailVerdictTest {
    private static final Duration ALMOST_A_SECOND = Duration.ofMillis(900);
    private static final String DOCUMENTS =
            """
            kind: Group
            metadata: {name: billing}
            spec: {stream: orders, backoff: {from: 1s, to: 1s}}
            ---
            kind: Pipeline
            metadata: {name: fulfil}
            spec:
              input: orders
              stages: [{name: charge, timeout: 1h, retry: {backoff: {from: 1s, to: 1s}}}]
            """;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNextAttemptWaitsForTheBackoff(boolean task) {
        TestNode node = TestNode.open();
        Shop shop = Shop.on(node, "", "");
        node.apply(shop.namespace(), DOCUMENTS);
        shop.publish("order");
        String receive = task ? shop.stage() : shop.group() + "lease=1h&";
        JsonNode first = shop.one(receive);

        long failed = System.nanoTime();
        assertThat(shop.settle(first, "'fail':'the bank is closed'")).isEqualTo("OK");
        assertThat(shop.one(receive).get("attempt").asInt()).isEqualTo(2);
        assertThat(Duration.ofNanos(System.nanoTime() - failed)).isGreaterThan(ALMOST_A_SECOND);
        if (task) {
            String instance = "/instances/" + first.get("instance").asText();
            assertThat(shop.http().get("/pipelines/" + shop.name("fulfil") + instance).text())
                    .contains("the bank is closed");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterUsesNoAttempt(boolean task) {
        Shop shop = Shop.open("", "").withStage("1h");
        shop.publish("order");
        String receive = task ? shop.stage() : shop.group() + "lease=1h&";
        JsonNode first = shop.one(receive);
        assertThat(shop.settle(first, "'later':'0s','reason':'429'")).isEqualTo("OK");
        JsonNode second = shop.one(receive);
        assertThat(second.get("attempt").asInt()).isEqualTo(1);
        assertThat(shop.settle(first, "'fail':'too late'")).isEqualTo("STALE_DELIVERY");
        assertThat(shop.settle(second, task ? "'outputs':{'paid':{'value':'1'}}" : Shop.ACK))
                .isEqualTo("OK");
    }

    @Test
    void aLateResultKeepsAStageFromItsCompensation() {
        Shop shop = Shop.open("", "");
        shop.node()
                .apply(
                        shop.namespace(),
                        """
                        kind: Pipeline
                        metadata: {name: fulfil}
                        spec:
                          input: orders
                          stages:
                            - {name: charge, timeout: 2s, retry: {maxAttempts: 2, onUnknown: fail}}
                            - {name: undo, onFailure: [charge]}
                        """);
        shop.publish("order");
        JsonNode slow = shop.one(shop.stage());
        JsonNode last = shop.one(shop.stage());
        assertThat(shop.settle(last, "'extend':'1h'")).isEqualTo("OK");
        assertThat(shop.settle(slow, Shop.ACK)).isEqualTo("STALE_DELIVERY");
        assertThat(shop.settle(last, "'fail':'it is paid already'")).isEqualTo("OK");
        assertThat(
                        shop.admin()
                                .pipelines()
                                .instance(shop.name("fulfil"), slow.get("instance").asText())
                                .state())
                .isEqualTo("PARKED");
    }
}
