package io.hadron.gateway.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.gateway.TestNode;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict {@code fail} leaves the delay of the next attempt to the document. */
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
}
