package io.hadron.gateway.work;

import static io.hadron.gateway.work.Shop.ACK;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WorkflowRoutesTest {
    private static final String ORDER =
            """
            kind: Pipeline
            metadata: {name: fulfil}
            spec:
              input: orders
              triggers: [created]
              stages:
                - name: charge
                  retry: {backoff: {from: 1ms, to: 1ms}}
                  outputs: [{name: items, many: true}, {name: suspect, optional: true}]
                - {name: approval, dependencies: [charge.suspect], await: {types: [approved]}}
                - {name: pick, after: [approval], each: charge.items, outputs: [{name: box}]}
                - {name: ship, dependencies: [pick.box]}
                - {name: refund, onFailure: [ship], dependencies: [charge.items]}
            """;

    private final Shop shop = Shop.open("", "");
    private final String pipeline = "/pipelines/" + shop.name("fulfil");
    private String id = "";

    @Test
    void aJoinHasTheOrderOfItsItemsAndAFailureItsCause() {
        List<JsonNode> picks = picks(2);
        assertThat(picks.get(0).at("/item/value").asText()).isEqualTo("item");
        assertThat(
                        shop.settle(
                                picks.get(1),
                                box("b")
                                        + ",'idempotencyKey':"
                                        + picks.get(0).get("idempotencyKey")))
                .isEqualTo("INVALID_REQUEST");
        settle(picks.get(1), box("b"));
        settle(picks.get(0), box("a"));

        JsonNode ship = task("ship");
        assertThat(ship.at("/inputs/pick.box").findValuesAsText("value")).containsExactly("a", "b");
        assertThat(ship.fieldNames()).toIterable().doesNotContain("item", "index", "cause");
        settle(ship, "'reject':'lost'");
        JsonNode refund = task("refund");
        assertThat(refund.get("cause"))
                .hasToString(
                        "{\"cancelled\":false,\"stage\":\"ship\",\"reason\":\"lost\",\"uncertain\":false}");
        settle(refund, ACK);
        assertThat(instance().findValuesAsText("state"))
                .containsExactly("COMPENSATED", "DONE", "SKIPPED", "DONE", "FAILED", "DONE");
        assertThat(get(pipeline).get("compensated").asInt()).isOne();

        apply(ORDER.replace("name: ship,", "name: ship, timeout: 1h,"));
        assertThat(
                        shop.http()
                                .post(pipeline + "/rerun?from=ship&instance=" + id)
                                .error(409)
                                .toString())
                .contains("refund may have undone charge");
        assertThat(notes("/rerun?latest=true&from=refund"))
                .contains("before refund do not run again");
        assertThat(instance().get("revision").asInt()).isEqualTo(2);
        assertThat(instance().get("reason").asText()).isEqualTo("lost");
    }

    @Test
    void wrongShapesAreRefusedAndAnEmptyListGoesOn() {
        JsonNode charge = start();
        assertThat(malformed(charge, "{'items':[],'suspect':null}"))
                .contains("suspect must be a record, not null");
        assertThat(malformed(charge, "{'items':[{'value':1},[]]}"))
                .contains("items[1] must be a record");
        for (String wrong :
                List.of(
                        ACK,
                        items(1_001),
                        "'outputs':{'items':{'value':1}}",
                        "'outputs':{'items':[],'suspect':[]}")) {
            assertThat(shop.settle(charge, wrong)).isEqualTo("OUTPUTS_MISMATCH");
            shop.admin().pipelines().retry(shop.name("fulfil"), id);
            charge = task("charge");
        }
        settle(charge, items(0));
        assertThat(task("ship").get("inputs")).hasToString("{\"pick.box\":[]}");
    }

    @Test
    @Tag("slow")
    void aJoinBeyondTheLimitOfHttpFailsItsAttempt() {
        picks(9).forEach(pick -> settle(pick, box("x".repeat(1_000_000))));
        shop.http().post(pipeline + "/stages/ship/receive?wait=60s").error(413);
        assertThat(instance().get("reason").asText()).contains("8 MiB that HTTP carries");
    }

    @Test
    void aWaitIsFoundByItsKeyAndIsNoFinding() {
        settle(start(), "'outputs':{'items':[],'suspect':{'value':1}}");
        String find = "/instances?namespace=" + shop.namespace() + "&key=";
        assertThat(get(find + "k").findValuesAsText("at")).containsExactly("approval");
        assertThat(get(find + "other")).isEmpty();
        assertThat(get(pipeline).get("waiting").asInt()).isOne();
        assertThat(instance().at("/stages/1/awaits/0").asText()).isEqualTo("approved");
        assertThat(get("/findings?namespace=" + shop.namespace()).findValuesAsText("object"))
                .contains("Group/" + shop.name("billing"))
                .doesNotContain("Pipeline/" + shop.name("fulfil"));

        assertThat(notes("/cancel?compensate=false")).contains("to compensate with refund");
        assertThat(task("refund").at("/cause/cancelled").asBoolean()).isTrue();

        shop.http().post(pipeline + "/cancel?abandon=true&instance=" + id).ok();
        assertThat(instance().get("state").asText()).isEqualTo("CANCELLED");
    }

    @Test
    void aCancellationTellsThatItWaitsOrCompensatesNothing() {
        start();
        assertThat(notes("/cancel?abandon=false")).contains("running attempt of charge");
        assertThat(instance().get("cancelling").asBoolean()).isTrue();

        settle(start(), "'reject':'no card'");
        assertThat(notes("/cancel?compensate=true")).contains("compensated nothing");
    }

    @Test
    void aParkedItemIsSeenBesideRunningOnesAndRepaired() {
        List<JsonNode> picks = picks(3);
        settle(picks.get(0), "'reject':'gone'");
        settle(picks.get(1), "'retryAfter':'1h','reason':'busy'");
        assertThat(get(pipeline + "/failures").findValuesAsText("reason")).containsExactly("gone");
        assertThat(instance().get("reason").asText()).isEqualTo("gone");

        apply(ORDER.replace("suspect", "odd"));
        for (String choice : List.of("parked=true", "parked=true&reason=gone", "instance=" + id)) {
            assertThat(
                            shop.http()
                                    .post(pipeline + "/retry?latest=true&" + choice)
                                    .error(409)
                                    .toString())
                    .contains("revision 2 changes", "retry without latest=true");
        }
        apply(ORDER);
        assertThat(
                        shop.http()
                                .post(pipeline + "/retry?latest=true&parked=true&reason=gone")
                                .ok()
                                .get("retried")
                                .asInt())
                .isOne();
        assertThat(instance().get("revision").asInt()).isEqualTo(3);
        assertThat(task("pick").get("index").asInt()).isZero();
    }

    private void apply(String document) {
        shop.node().apply(shop.namespace(), document);
    }

    private JsonNode start() {
        apply(ORDER);
        shop.publish(Event.ofType("created", "order").key("k"));
        JsonNode charge = task("charge");
        id = charge.get("instance").asText();
        return charge;
    }

    private List<JsonNode> picks(int count) {
        settle(start(), items(count));
        return Stream.generate(() -> task("pick"))
                .limit(count)
                .sorted(Comparator.comparingInt(task -> task.get("index").asInt()))
                .toList();
    }

    private static String items(int count) {
        return "'outputs':{'items':" + Collections.nCopies(count, "{'value':'item'}") + "}";
    }

    private static String box(String value) {
        return "'outputs':{'box':{'value':'" + value + "'}}";
    }

    private JsonNode task(String stage) {
        return shop.one(pipeline + "/stages/" + stage + "/receive?");
    }

    private void settle(JsonNode task, String verdict) {
        assertThat(shop.settle(task, verdict)).isEqualTo("OK");
    }

    private String malformed(JsonNode task, String outputs) {
        return shop.http()
                .post("/settle", Shop.body(List.of(task), "'outputs':" + outputs))
                .error(400)
                .toString();
    }

    private String notes(String order) {
        var answer = shop.http().post(pipeline + order + "&instance=" + id);
        answer.ok();
        return answer.header("Hadron-Notes");
    }

    private JsonNode instance() {
        return get(pipeline + "/instances/" + id);
    }

    private JsonNode get(String path) {
        return shop.http().get(path).ok();
    }
}
