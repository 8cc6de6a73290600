package io.hadron.gateway.work;

import static io.hadron.gateway.TestNode.until;
import static io.hadron.gateway.work.Shop.ACK;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.gateway.TestNode;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ForwardingTest {
    static TestNode start(String id, String join) {
        return new TestNode(
                "node.id=" + id,
                "security.mode=required",
                "cluster.secret=a secret for tests only, long enough for any mode",
                "cluster.join=" + join,
                "peer.timeout=30s");
    }

    @Test
    void ticketsWorkOnEveryNodeUntilTheirOwnStops() throws Exception {
        try (TestNode first = start("first", "")) {
            Shop here;
            JsonNode held;
            CompletableFuture<Integer> waiting;
            try (TestNode second = start("second", first.address())) {
                // The partition must stay on the node that goes on.
                first.http().post("/nodes/2/cordon").ok();
                Shop admin = Shop.on(first, "replicas: 1", "");
                String token = admin.token("a");
                here = admin.through(first.http(token));
                Shop there = admin.through(second.http(token));
                until(() -> there.http().post(there.group() + "wait=0s").status() == 200);
                admin.publish(Collections.nCopies(201, "a").toArray(String[]::new));
                List<JsonNode> items = there.many(200);

                assertThat(admin.settle(items.getFirst(), ACK))
                        .as("another caller's ticket")
                        .isEqualTo("STALE_DELIVERY");
                here.http()
                        .post(
                                "/settle",
                                Shop.body(
                                        items.subList(0, 1),
                                        "'reject':'" + "x".repeat(500 << 10) + "'"))
                        .error(413);
                assertThat(Set.copyOf(here.settle(items, ACK))).containsOnly("OK");

                held = there.one(there.group() + "lease=1h&");
                assertThat(held.get("attempt").asInt()).isEqualTo(1);
                waiting = there.waiting();
            }
            assertThat(waiting.join()).isEqualTo(503);
            assertThat(here.one(here.group()).get("offset")).isEqualTo(held.get("offset"));
            JsonNode result =
                    here.http().post("/settle?timeout=100ms", Shop.body(List.of(held), ACK)).ok();
            assertThat(result.at("/0/result").asText())
                    .isIn("STALE_DELIVERY", "UNAVAILABLE", "UNKNOWN");
        }
    }
}
