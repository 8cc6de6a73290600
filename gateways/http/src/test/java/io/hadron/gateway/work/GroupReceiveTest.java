package io.hadron.gateway.work;

import static io.hadron.gateway.TestNode.until;
import static io.hadron.gateway.work.Shop.ACK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.StartAt;
import io.hadron.gateway.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupReceiveTest {
    @Test
    void verdictsKeepTheOrderOfAKey() {
        Shop shop = Shop.open("", "deadLetter: out, ordering: key");
        shop.publish("9007199254740993", "second");
        JsonNode first = shop.one(shop.group() + "max=10&");
        assertThat(first.get("value").textValue()).isEqualTo("9007199254740993");
        assertThat(first.get("attempt").asInt()).isEqualTo(1);
        assertThat(shop.settle(first, "'outputs':{}")).isEqualTo("INVALID_REQUEST");
        assertThat(shop.settle(first, "'extend':'2h'")).isEqualTo("INVALID_REQUEST");
        assertThat(shop.settle(first, "'retryAfter':'0s'")).isEqualTo("OK");

        JsonNode again = shop.one(shop.group());
        assertThat(again.get("attempt").asInt()).isEqualTo(2);
        assertThat(shop.settle(List.of(first, again, again), ACK))
                .containsExactly("STALE_DELIVERY", "OK", "STALE_DELIVERY");
        assertThat(shop.inFlight()).as("messages at a node without a receive").isZero();

        assertThat(shop.settle(shop.one(shop.group()), "'reject':'no card'")).isEqualTo("OK");
        assertThat(shop.firstOutput().valueText()).isEqualTo("second");
    }

    @Test
    void anExpiredLeaseIsAFailedAttemptAndALongOneOutlastsTheAckTimeout() {
        Shop shop = Shop.open("", "ackTimeout: 300ms, maxDeliveries: 2, deadLetter: out");
        shop.publish("kept", "forgotten");
        JsonNode kept = shop.one(shop.group() + "lease=1h&");
        JsonNode forgotten = shop.one(shop.group() + "lease=1ms&");
        assertThat(shop.one(shop.group() + "lease=300ms&").get("attempt").asInt()).isEqualTo(2);
        assertThat(shop.firstOutput().valueText()).isEqualTo("forgotten");
        assertThat(shop.settle(List.of(kept, forgotten), ACK))
                .containsExactly("OK", "STALE_DELIVERY");
    }

    @Test
    void anExtendedTicketOutlivesItsLease() {
        Shop shop = Shop.open("", "");
        shop.publish("a");
        List<JsonNode> held = new ArrayList<>();
        // On a busy machine a lease may end before its extension.
        until(() ->
                held.add(shop.one(shop.group() + "lease=200ms&"))
                        && shop.settle(held.getLast(), "'extend':'5m'").equals("OK"));
        shop.expectNothing(shop.group());
        assertThat(shop.settle(held.getLast(), ACK)).isEqualTo("OK");
    }

    @Test
    void aClosedSocketEndsItsReceiveWithoutAnAttempt() throws IOException {
        Shop shop = Shop.open("", "");
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), shop.node().adminPort())) {
            String request =
                    "POST /api/v1" + shop.group() + "wait=60s HTTP/1.1\r\nHost: localhost\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            until(() -> shop.credit() == 1);
        }
        // Sooner than the wait would end it.
        await().atMost(Duration.ofSeconds(50)).until(() -> shop.credit() == 0);
        shop.publish("a");
        assertThat(shop.one(shop.group()).get("attempt").asInt()).isEqualTo(1);
    }

    @Test
    void aSurplusGoesToOtherReceivesWithoutAnAttempt() {
        Shop shop = Shop.on(TestNode.secured(), "partitions: 3", "").withStage("1h");
        Shop other = shop.through(shop.node().http(shop.token("a")));
        shop.publishToEach(3);
        JsonNode held = shop.one(shop.group() + "lease=1h&");
        JsonNode task = shop.one(shop.stage());
        for (String source : List.of(shop.group(), shop.stage(), shop.group(), shop.stage())) {
            assertThat(other.one(source).get("attempt").asInt()).isEqualTo(1);
        }
        assertThat(other.settle(held, ACK))
                .as("another caller's ticket")
                .isEqualTo("STALE_DELIVERY");
        assertThat(shop.settle(List.of(held, task), "'reject':'no'")).containsOnly("OK");
        shop.publishToEach(3);
        assertThat(shop.many(3)).as("a member goes on after a return").hasSize(3);
    }

    @Test
    void pauseAndSeekReachPrefetchedMessages() {
        Shop shop = Shop.open("partitions: 4", "");
        shop.publishToEach(4);
        JsonNode held = shop.one(shop.group() + "lease=1h&");
        shop.admin().pause(shop.name("billing"));
        shop.expectNothing(shop.group());
        shop.admin().resume(shop.name("billing"));
        assertThat(shop.one(shop.group()).get("attempt").asInt()).isEqualTo(1);
        shop.admin().seek(shop.name("billing"), StartAt.latest());
        shop.expectNothing(shop.group());
        assertThat(shop.settle(held, ACK)).isEqualTo("STALE_DELIVERY");
    }

    @Test
    void aDeletedGroupEndsReceivesAndTickets() {
        Shop shop = Shop.open("", "");
        shop.publish("a");
        JsonNode held = shop.one(shop.group());
        var waiting = shop.waiting();
        shop.http().post("/delete?allowDataLoss=true&object=Group/" + shop.name("billing")).ok();
        assertThat(waiting.join()).isEqualTo(404);
        shop.http().post(shop.group()).error(404);
        assertThat(shop.settle(held, ACK)).isEqualTo("STALE_DELIVERY");
        shop.node()
                .apply(
                        shop.namespace(),
                        "{kind: Group, metadata: {name: billing}, spec: {stream: orders}}");
        assertThat(shop.settle(shop.one(shop.group()), ACK)).isEqualTo("OK");
    }

    @Test
    void revocationEndsAReceiveAndFreesItsTickets() {
        Shop shop = Shop.on(TestNode.secured(), "", "");
        shop.node().http(shop.node().token("viewer")).post(shop.group()).error(403);
        Shop worker = shop.through(shop.node().http(shop.token("a")));
        shop.publish("a");
        worker.one(shop.group() + "lease=1h&");
        var waiting = worker.waiting();
        shop.admin().access().revokeToken(shop.namespace() + "a");
        assertThat(waiting.join()).isEqualTo(401);
        assertThat(shop.one(shop.group()).get("attempt").asInt()).isEqualTo(2);
    }
}
