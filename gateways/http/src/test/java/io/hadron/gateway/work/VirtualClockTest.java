package io.hadron.gateway.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.StageOutcome;
import io.hadron.gateway.TestNode;
import io.hadron.server.node.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VirtualClockTest {
    private static Instant advance(TestNode node, String by) {
        return Instant.parse(node.http().post("/clock/advance?by=" + by).ok().get("now").asText());
    }

    @Test
    void anOrdinaryNodeHasNoSuchRoute() {
        TestNode.open().http().post("/clock/advance?by=7d").error(404);
    }

    @Test
    void timeStopsAtEachDeadlineAndOutlastsARestart(@TempDir Path data) throws IOException {
        VirtualTime.useIn(data);
        try (TestNode node = new TestNode("security.mode=open", "node.data=" + data)) {
            Shop shop = Shop.on(node, "", "");
            node.apply(
                    shop.namespace(),
                    """
                    kind: Pipeline
                    metadata: {name: fulfil}
                    spec:
                      input: orders
                      stages:
                        - {name: first, await: {timeout: 2d}}
                        - {name: poll, after: [first]}
                        - {name: second, after: [poll], await: {timeout: 2d}}
                        - {name: charge, after: [second]}
                    """);
            AtomicInteger polls = new AtomicInteger();
            try (var _ =
                    node.client()
                            .stage(shop.name("fulfil"), "poll")
                            .handle(_ ->
                                    polls.incrementAndGet() < 3
                                            ? StageOutcome.later(Duration.ofHours(1))
                                            : StageOutcome.done())) {
                shop.publish("order");
                advance(node, "4d");
            }
            assertThat(polls).hasValue(3);
            shop.expectNothing(shop.stage());

            node.restart();
            assertThat(advance(node, "3h")).isAfter(Instant.now().plus(Duration.ofDays(4)));
            assertThat(shop.one(shop.stage()).get("attempt").asInt()).isEqualTo(1);

            shop.settle(shop.one(shop.group()), Shop.ACK);
            node.http()
                    .post("/streams/" + shop.name("orders") + "/records?after=1h", "delayed")
                    .ok();
            shop.expectNothing(shop.group());
            advance(node, "1h");
            assertThat(shop.one(shop.group()).get("value").asText()).isEqualTo("delayed");
            node.http().post("/clock/advance").error(400);
        }
    }
}
