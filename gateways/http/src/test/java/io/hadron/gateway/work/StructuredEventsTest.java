package io.hadron.gateway.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.fixtures.time.Patience;
import io.hadron.gateway.TestNode;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Readers of a CloudEvent that is stored as a Kafka producer sends it in the structured mode. */
class StructuredEventsTest {
    private static final String DATA = "{\"total\": 3}";

    private static Event event(String type, String id) {
        return structured(
                "k",
                "{'specversion':'1.0','source':'/shop','type':'%s','id':'%s','data':%s}"
                        .formatted(type, id, DATA));
    }

    private static Event structured(String key, String json) {
        return Event.record(key, json.replace('\'', '"'))
                .header("content-type", "application/cloudevents+json; charset=UTF-8");
    }

    private static Shop withPipeline(String streamSpec, String spec) {
        Shop shop = Shop.open(streamSpec, "");
        shop.node()
                .apply(
                        shop.namespace(),
                        "{kind: Pipeline, metadata: {name: fulfil}, spec: {input: orders, "
                                + spec
                                + "}}");
        return shop;
    }

    private static PipelineInfo.Instances instances(Shop shop) {
        return shop.admin().pipelines().overview(shop.name("fulfil")).health().info().instances();
    }

    @Test
    void theyStartSignalAndRepeatAsBinaryEventsDo() {
        Shop shop =
                withPipeline(
                        "partitions: 2",
                        "triggers: [made], unique: key, stages: [{name: ok, await: {types: [paid]}}, {name: charge, dependencies: [ok.event]}]");
        shop.publish(event("made", "1").partition(0));
        TestNode.until(() -> instances(shop).started() == 1);

        shop.publish(
                Event.record(
                                (String) null,
                                "{\"type\":\"paid\",\"partitionkey\":\"k\",\"data_base64\":\"aGk=\"}")
                        .header("content-type", "application/cloudevents+json")
                        .partition(1));

        JsonNode task = shop.one(shop.stage());
        assertThat(task.at("/root/value").asText()).isEqualTo(DATA);
        assertThat(task.at("/root/headers/ce_source").asText()).isEqualTo("/shop");
        assertThat(task.at("/root/headers/content-type").asText()).isEqualTo("application/json");
        assertThat(task.at("/inputs/ok.event/value").asText()).isEqualTo("hi");
        assertThat(shop.settle(task, Shop.ACK)).isEqualTo("OK");
        shop.publish(Event.ofType("made", DATA).key("k").id("1").source("/shop").partition(0));
        TestNode.until(() -> instances(shop).duplicates() == 1);
    }

    @Test
    void aLargeEventArrivesWhole() {
        Shop shop =
                withPipeline("maxRecordSize: 4MiB", "triggers: [made], stages: [{name: charge}]");
        shop.publish(
                structured(
                        "k",
                        "{'data':'"
                                + "x\\n".repeat(700_000)
                                + "','datacontenttype':'text/plain','type':'made'}"));

        assertThat(shop.one(shop.stage()).at("/root/value").asText().equals("x\n".repeat(700_000)))
                .isTrue();
    }

    @Test
    void readersThatAskForNoTypeGetTheStoredRecord() {
        Shop shop = withPipeline("", "stages: [{name: charge}]");
        shop.publish(event("made", "1"));

        for (JsonNode record :
                List.of(
                        shop.one(shop.stage()).get("root"),
                        shop.one(shop.group()),
                        read(shop, "").get(0))) {
            assertThat(record.get("value").asText()).contains("specversion");
            assertThat(record.get("headers")).hasSize(1);
        }
    }

    @Test
    void readersThatAskForATypeGetTheEvent() {
        Shop shop = Shop.open("", "types: [paid]");
        shop.publish(event("made", "1"), event("paid", "2"));
        JsonNode received = shop.one(shop.group());
        assertThat(read(shop, "&type=paid")).hasSize(1);

        for (JsonNode record : List.of(received, read(shop, "&type=paid").get(0))) {
            assertThat(record.get("value").asText()).isEqualTo(DATA);
            assertThat(record.at("/headers/ce_id").asText()).isEqualTo("2");
        }
        assertThat(shop.settle(received, "'retryAfter':'1ms'")).isEqualTo("OK");
        try (var consumer =
                shop.node().client().subscription(shop.name("orders")).group("billing").open()) {
            Delivery delivery = Objects.requireNonNull(consumer.poll(TestNode.PATIENCE));
            assertThat(List.of(delivery.keyText(), delivery.type(), delivery.valueText()))
                    .containsExactly("k", "paid", DATA);
        }
    }

    @Test
    void attributesThatAreRepeatedAsHeadersChangeNothing() {
        Shop shop = Shop.open("", "types: [made]");
        shop.node()
                .apply(
                        shop.namespace(),
                        "{kind: Pipeline, metadata: {name: fulfil}, spec: {input: orders, triggers: [made], stages: [{name: charge}]}}");
        shop.publish(
                event("made", "1")
                        .header("ce_specversion", "1.0")
                        .header("ce_source", "/shop")
                        .header("ce_type", "made")
                        .header("ce_id", "1"));

        for (JsonNode record :
                List.of(
                        shop.one(shop.stage()).get("root"),
                        shop.one(shop.group()),
                        read(shop, "&type=made").get(0))) {
            assertThat(record.get("value").asText()).isEqualTo(DATA);
            assertThat(record.at("/headers/content-type").asText()).isEqualTo("application/json");
        }
    }

    private static JsonNode read(Shop shop, String query) {
        return shop.http()
                .get("/streams/" + shop.name("orders") + "/records?from=first" + query)
                .ok();
    }

    @Test
    void aFindingLastsWhileNoRecordHasAType() {
        Shop shop = withPipeline("partitions: 2", "triggers: [made], stages: [{name: charge}]");
        shop.publish(Event.record("gone", (String) null).partition(0));
        TestNode.until(() -> instances(shop).unmatched() == 1);
        assertThat(findings(shop)).doesNotContain("untyped-input");

        shop.publish(
                Event.record("k", "plain").partition(0),
                structured("k", "{'type':'made',").partition(0));
        TestNode.until(() -> instances(shop).unmatched() == 3);
        assertThat(findings(shop)).contains("untyped-input", "2 records", shop.name("orders/0/"));

        shop.publish(event("other", "1").partition(1));
        TestNode.until(() -> instances(shop).unmatched() == 4);
        TestNode.until(() -> !findings(shop).contains("untyped-input"));
        assertThat(findings(shop)).contains("1 malformed CloudEvent", "--partition 0 --from 3");
    }

    private static String findings(Shop shop) {
        return shop.admin().pipelines().health(shop.namespace()).getFirst().strays().isEmpty()
                ? ""
                : Patience.await()
                        .until(
                                () ->
                                        shop.http()
                                                .get("/findings?namespace=" + shop.namespace())
                                                .ok()
                                                .toString(),
                                text -> text.contains("The pipeline "));
    }
}
