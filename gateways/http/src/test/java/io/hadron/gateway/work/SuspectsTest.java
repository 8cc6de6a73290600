package io.hadron.gateway.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.gateway.TestNode;
import io.hadron.server.node.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One piece of work lets the leases of all that share its worker expire. */
class SuspectsTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheGuiltyWorkUsesUpItsAttempts(boolean tasks) {
        TestNode node = TestNode.open();
        Shop shop = Shop.on(node, "", "maxDeliveries: 3, deadLetter: out");
        node.apply(
                shop.namespace(),
                """
                kind: Pipeline
                metadata: {name: fulfil}
                spec:
                  input: orders
                  deadLetter: out
                  stages: [{name: charge, timeout: 1s, retry: {maxAttempts: 3, backoff: {from: 1ms, to: 1ms}}}]
                """);
        shop.publish("1", "2", "poison", "3", "4");
        String receive = (tasks ? shop.stage() : shop.group() + "lease=1s&") + "max=10&wait=200ms";
        Set<String> done = new TreeSet<>();
        List<Integer> batchesWithPoison = new ArrayList<>();

        TestNode.until(() -> {
            List<JsonNode> items = shop.http().post(receive).ok().valueStream().toList();
            List<String> values =
                    items.stream()
                            .map(item -> item.at(tasks ? "/root/value" : "/value").asText())
                            .toList();
            if (values.contains("poison")) {
                batchesWithPoison.add(values.size());
            } else if (!items.isEmpty()) {
                shop.settle(items, Shop.ACK);
                done.addAll(values);
            }
            return done.size() == 4 && batchesWithPoison.size() == 3;
        });

        assertThat(batchesWithPoison.getLast()).isEqualTo(1);
        assertThat(shop.firstOutput().valueText()).isEqualTo("poison");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aSuspectThatHangsLetsTheNextOneRun(boolean tasks, @TempDir Path data) throws IOException {
        VirtualTime.useIn(data);
        try (TestNode node = new TestNode("security.mode=open", "node.data=" + data)) {
            Shop shop = Shop.on(node, "", "maxDeliveries: 2, deadLetter: out");
            node.apply(
                    shop.namespace(),
                    "{kind: Pipeline, metadata: {name: fulfil}, spec: {input: orders, stages: [{name: charge, timeout: 1h, retry: {maxAttempts: 2, backoff: {from: 1ms, to: 1ms}}}]}}");
            shop.publish("1", "2");
            String receive = tasks ? shop.stage() : shop.group() + "lease=1h&";
            shop.settle(List.of(shop.one(receive), shop.one(receive)), "'fail':'killed'");
            node.restart();
            node.http().post("/clock/advance?by=1m").ok();
            JsonNode hanging = shop.one(receive);
            shop.expectNothing(receive);

            node.http().post("/clock/advance?by=6m").ok();

            String value = tasks ? "/root/value" : "/value";
            assertThat(shop.one(receive).at(value)).isNotEqualTo(hanging.at(value));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aNewLeaderSuspectsWorkWithOneAttemptLeft(boolean tasks) {
        try (TestNode node = new TestNode("security.mode=open")) {
            Shop shop = Shop.on(node, "", "maxDeliveries: 2, deadLetter: out");
            node.apply(
                    shop.namespace(),
                    """
                    kind: Pipeline
                    metadata: {name: fulfil}
                    spec:
                      input: orders
                      stages: [{name: charge, retry: {maxAttempts: 2, backoff: {from: 1ms, to: 1ms}}}]
                    """);
            shop.publish("1", "2", "3");
            String receive = tasks ? shop.stage() : shop.group() + "lease=1h&";
            shop.settle(
                    Stream.generate(() -> shop.one(receive)).limit(3).toList(), "'fail':'killed'");

            node.restart();

            assertThat(shop.http().post(receive + "max=10&wait=60s").ok()).hasSize(1);
            shop.expectNothing(receive);
        }
    }
}
