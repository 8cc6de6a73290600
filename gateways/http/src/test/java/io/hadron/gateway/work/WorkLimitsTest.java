package io.hadron.gateway.work;

import static io.hadron.gateway.TestNode.until;
import static io.hadron.gateway.work.Shop.ACK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.NodeAddress;
import io.hadron.client.StageHandler;
import io.hadron.client.StageOutcome;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.SharedLoops;
import io.hadron.client.internal.net.NodeRoutes;
import io.hadron.client.internal.net.Relay;
import io.hadron.client.internal.pull.Claim;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.Puller;
import io.hadron.control.share.Team;
import io.hadron.gateway.TestNode;
import io.hadron.gateway.records.ReadBuffers;
import io.hadron.gateway.route.ApiFailure;
import io.hadron.proto.ErrorCode;
import io.hadron.server.gateway.MemoryBudget;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WorkLimitsTest {
    @Test
    void aBadRequestSettlesNothing() {
        Shop shop = Shop.open("", "");
        for (String query : List.of("max=1001", "max=0", "wait=61s", "lease=61m", "lease=0s")) {
            shop.http().post(shop.group() + query).error(400);
        }
        shop.publish("a");
        String good = Shop.body(List.of(shop.one(shop.group() + "lease=1h&")), ACK);
        for (String bad :
                List.of(
                        "1",
                        "{",
                        "{'ack':true}",
                        "{'ticket':'t'}",
                        "{'ticket':'t','ack':false}",
                        "{'ticket':'t','outputs':null}",
                        "{'ticket':'t','ack':true,'reject':'x'}",
                        "{'ticket':'t','reject':'x','reject':'y'}",
                        "{'ticket':'t','retryAfter':10}",
                        "{'ticket':'t','fail':true}",
                        "{'ticket':'t','fail':null,'outputs':{}}",
                        "{'ticket':'t','fail':'x','outputs':{}}",
                        "{'ticket':'t','fail':'x','retryAfter':'1s'}",
                        "{'ticket':'t','extend':'soon'}",
                        "{'ticket':'t','reply':'49'}")) {
            shop.http()
                    .post("/settle", good.replace("]", "," + bad.replace('\'', '"') + "]"))
                    .error(400);
        }
        shop.http().post("/settle", "").error(400);
        shop.http().post("/settle", "[{\"reply\":[" + "{},".repeat(300_000) + "1]}]").error(413);
        assertThat(
                        shop.http()
                                .post("/settle", good.getBytes(StandardCharsets.UTF_16))
                                .ok()
                                .at("/0/result")
                                .asText())
                .isEqualTo("OK");
    }

    @Test
    void aRecordAbove8MibFailsItsAttemptAndBlocksNoOther() {
        Shop shop = Shop.open("maxRecordSize: 16MiB", "maxDeliveries: 1, deadLetter: out");
        shop.publish("x".repeat(13 << 20), "y".repeat(8_000_000));
        assertThat(
                        shop.http()
                                .post(shop.group() + "wait=60s&max=5")
                                .error(413)
                                .get("message")
                                .asText())
                .contains("orders/0/");
        assertThat(shop.one(shop.group()).get("value").asText().length()).isEqualTo(8_000_000);
    }

    @Test
    void aTaskAbove8MibFailsItsAttemptAndEndsNoTicket() {
        Shop shop = Shop.open("", "");
        List<String> parts = IntStream.range(0, 7).mapToObj(i -> "part" + i).toList();
        shop.node()
                .apply(
                        shop.namespace(),
                        """
                        kind: Pipeline
                        metadata: {name: fulfil}
                        spec:
                          input: orders
                          stages:
                            - {name: a, timeout: 1h, outputs: %1$s}
                            - {name: b, timeout: 1h, outputs: %1$s}
                            - {name: charge, timeout: 1h, retry: {maxAttempts: 1}, dependencies: %2$s}
                        """
                                .formatted(
                                        parts.stream()
                                                .map("{name: %s, stream: out}"::formatted)
                                                .toList(),
                                        parts.stream().map("a.%1$s, b.%1$s"::formatted).toList()));
        StageHandler split =
                task -> {
                    Event part =
                            Event.record(
                                    null, "x".repeat(Integer.parseInt(task.root().valueText())));
                    StageOutcome.Done done = StageOutcome.done();
                    for (String name : parts) {
                        done = done.output(name, part);
                    }
                    return done;
                };
        JsonNode held;
        try (var _ = shop.node().client().stage(shop.name("fulfil"), "a").handle(split);
                var _ = shop.node().client().stage(shop.name("fulfil"), "b").handle(split)) {
            shop.publish("1");
            held = shop.one(shop.stage());
            shop.publish("1000000");
            shop.http().post(shop.stage() + "wait=60s").error(413);
            shop.publish("2");
            assertThat(shop.one(shop.stage()).at("/root/value").asText()).isEqualTo("2");
        }
        assertThat(shop.settle(held, ACK)).isEqualTo("OK");
    }

    @Test
    void prefetchIsPaidForAndGoesBackWithoutMemory() {
        Shop shop = Shop.open("", "");
        shop.publish(Collections.nCopies(6, "x".repeat(600_000)).toArray(String[]::new));
        MemoryBudget budget = new MemoryBudget(32 << 20);
        try (SharedLoops loops = new SharedLoops(1);
                HadronClient client = gatewayClient(loops, shop.node());
                Puller<Message> puller =
                        ClientTools.pullMessages(
                                client.subscription(shop.name("orders")).group("billing"),
                                new ReadBuffers(budget))) {
            Claim held;
            try (Offer<Message> first = puller.pull(1, TestNode.PATIENCE).join().getFirst()) {
                held = first.take(Duration.ofHours(1)).join();
            }
            until(() -> shop.inFlight() == 1);
            long others = (30 << 20) - 100_000;
            assertThat(budget.tryReserve(others)).isTrue();
            assertThatThrownBy(() -> puller.pull(1, TestNode.PATIENCE).join())
                    .hasMessageContaining("OVERLOADED");
            until(() -> shop.inFlight() == 1);
            budget.release(others);

            List<Offer<Message>> offers = puller.pull(1_000, TestNode.PATIENCE).join();
            assertThat(offers).hasSizeBetween(1, 2).allMatch(offer -> offer.attempt() == 1);
            assertThat(budget.used()).isGreaterThan(600_000L);
            offers.forEach(Offer::close);
            held.ack().join();
        }
        until(() -> budget.used() == 0);
    }

    private static HadronClient gatewayClient(SharedLoops loops, TestNode node) {
        var address = List.of(new NodeAddress("127.0.0.1", URI.create(node.url()).getPort()));
        NodeRoutes routes = new NodeRoutes(_ -> CompletableFuture.completedFuture(address));
        return loops.open(
                HadronClient.builder(NodeRoutes.standIn("1").toString())
                        .requestTimeout(TestNode.PATIENCE)
                        .options(),
                new Relay(routes, null, "", null));
    }

    @Test
    void aNodeHasPlacesFor10000Tickets() {
        Tickets tickets = new Tickets("1");
        assertThat(tickets.reserve(Team.UNLIMITED, 9_999) + tickets.reserve(Team.UNLIMITED, 5))
                .isEqualTo(10_000);
        assertThatThrownBy(() -> tickets.room(Team.UNLIMITED))
                .isInstanceOfSatisfying(
                        ApiFailure.class, full -> assertThat(full.status()).isEqualTo(429));
        tickets.free(Team.UNLIMITED, 3);
        assertThat(tickets.room(Team.UNLIMITED)).isEqualTo(3);
    }

    @Test
    void anUnknownOutcomeSaysSo() {
        HadronException lost =
                HadronException.of(
                        Fault.of(
                                ErrorCode.CONNECTION_LOST,
                                HadronException.Outcome.UNKNOWN,
                                "lost"));
        HadronException unsent =
                HadronException.of(lost.fault().withOutcome(HadronException.Outcome.DEFINITE));
        assertThat(
                        List.of(
                                SettleResult.failed("t", lost),
                                SettleResult.unanswered("t", lost),
                                SettleResult.failed("t", unsent),
                                SettleResult.unanswered("t", unsent)))
                .extracting(SettleResult::result)
                .containsExactly("UNKNOWN", "UNKNOWN", "STALE_DELIVERY", "UNAVAILABLE");
    }
}
