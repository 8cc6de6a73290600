package io.hadron.gateway.work;

import static io.hadron.gateway.work.Shop.ACK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.TopicMessage;
import io.hadron.gateway.TestNode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.RecordHeader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TaskReceiveTest {
    @Test
    void aTaskTakesTheVerdictsOfPipelineWork() {
        Shop shop = Shop.open("", "").withStage("1h");
        shop.publish(Event.record("c7", "order").header("traceparent", "00-trace"));
        JsonNode task = shop.one(shop.stage());
        assertThat(task.get("instance").asText()).isEqualTo("0/" + task.at("/root/offset"));
        assertThat(task.at("/root/value").asText()).isEqualTo("order");
        assertThat(shop.settle(task, "'extend':'2h'")).isEqualTo("OK");
        assertThat(shop.settle(task, "'outputs':{},'idempotencyKey':'other'"))
                .isEqualTo("INVALID_REQUEST");
        assertThat(shop.settle(task, "'retryAfter':'1ms','reason':'busy'")).isEqualTo("OK");
        assertThat(shop.settle(shop.one(shop.stage()), ACK)).isEqualTo("OUTPUTS_MISMATCH");
        shop.admin().pipelines().retry(shop.name("fulfil"), task.get("instance").asText());

        JsonNode third = shop.one(shop.stage());
        assertThat(third.get("idempotencyKey")).isEqualTo(task.get("idempotencyKey"));
        assertThat(
                        shop.settle(
                                third,
                                "'outputs':{'paid':{'value':{'id':9007199254740993}}},'idempotencyKey':"
                                        + task.get("idempotencyKey")))
                .isEqualTo("OK");
        Message paid = shop.firstOutput();
        assertThat(paid.valueText()).isEqualTo("{\"id\":9007199254740993}");
        assertThat(paid.headers()).extracting(RecordHeader::key).contains("traceparent");
    }

    @Test
    void aTaskHasItsStagesTimeout() {
        Shop shop = Shop.open("", "").withStage("100ms");
        shop.publish("a");
        JsonNode late = shop.one(shop.stage());
        assertThat(shop.one(shop.stage()).get("attempt").asInt()).isEqualTo(2);
        assertThat(shop.settle(late, "'reject':'late'")).isEqualTo("STALE_DELIVERY");
    }

    @Test
    void pauseAndDeleteReachPrefetchedTasks() {
        Shop shop = Shop.open("partitions: 3", "").withStage("1h");
        shop.http().post(shop.stage().replace("charge", "ship")).error(404);
        shop.publishToEach(3);
        JsonNode held = shop.one(shop.stage());
        shop.http().post("/pipelines/" + shop.name("fulfil") + "/pause").ok();
        shop.expectNothing(shop.stage());
        shop.http().post("/delete?allowDataLoss=true&object=Pipeline/" + shop.name("fulfil")).ok();
        shop.http().post(shop.stage() + "wait=60s").error(404);
        assertThat(shop.settle(held, "'reject':'late'")).isEqualTo("STALE_DELIVERY");
    }

    @Test
    void aResponderHoldsSeveralRequests() {
        Shop shop = Shop.open("", "");
        String receive = "/topics/" + shop.namespace() + ".*/receive?";
        var answered = ask(shop);
        JsonNode first = shop.one(receive);
        var rejected = ask(shop);
        JsonNode second = shop.one(receive);
        assertThat(first.get("topic").asText()).isEqualTo(shop.namespace() + ".price");
        assertThat(shop.settle(first, ACK)).isEqualTo("INVALID_REQUEST");
        assertThat(shop.settle(second, "'reject':'sold out'")).isEqualTo("OK");
        assertThat(shop.settle(first, "'reply':{'value':'49'}")).isEqualTo("OK");
        assertThat(answered.join().valueText()).isEqualTo("49");
        assertThatThrownBy(rejected::join).hasMessageContaining("sold out");
        // The request goes back until the idle responder has left.
        assertThatThrownBy(() -> askOnce(shop).join()).hasMessageContaining("NO_RESPONDER");
    }

    private static CompletableFuture<TopicMessage> ask(Shop shop) {
        return askOnce(shop)
                .exceptionallyComposeAsync(
                        failure ->
                                Futures.errorOf(failure).code() == ErrorCode.NO_RESPONDER
                                        ? ask(shop)
                                        : CompletableFuture.failedFuture(failure),
                        CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS));
    }

    private static CompletableFuture<TopicMessage> askOnce(Shop shop) {
        return shop.node()
                .client()
                .topics()
                .requestAsync(
                        shop.namespace() + ".price", Event.record(null, "7a"), TestNode.PATIENCE);
    }
}
