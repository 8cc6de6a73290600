package io.hadron.gateway.work;

import static io.hadron.gateway.TestNode.until;
import static io.hadron.gateway.work.Shop.ACK;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.gateway.TestNode;
import io.hadron.proto.batch.RecordHeader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TaskTicketsTest {
    private static final String PAID = "'outputs':{'paid':{'type':'order.paid','value':'r1'}}";

    /** With one attempt, a task that the broker fails would call the undoing stage. */
    private static Shop withPipeline(Shop shop, String charge) {
        shop.node()
                .apply(
                        shop.namespace(),
                        """
                        kind: Pipeline
                        metadata: {name: fulfil}
                        spec:
                          input: orders
                          start: latest
                          stages:
                            - {name: charge, outputs: [{name: paid, stream: out}], %s}
                            - {name: undo, onFailure: [charge]}
                        """
                                .formatted(charge));
        return shop;
    }

    private static Shop once(Shop shop) {
        return withPipeline(shop, "timeout: 1h, retry: {maxAttempts: 1, onUnknown: fail}");
    }

    private static JsonNode answer(Shop shop, JsonNode task, String verdict) {
        return shop.http().post("/settle", Shop.body(List.of(task), verdict)).ok().get(0);
    }

    private static InstanceInfo instance(Shop shop, JsonNode task) {
        return shop.admin()
                .pipelines()
                .instance(shop.name("fulfil"), task.get("instance").asText());
    }

    private static void awaitState(Shop shop, JsonNode task, String state) {
        until(() -> instance(shop, task).state().equals(state));
    }

    @Test
    void aRepeatedResultWasAlreadyAppliedAndAnotherVerdictIsStale() {
        Shop shop = once(Shop.open("", ""));
        shop.publish("a", "b");
        JsonNode done = shop.one(shop.stage());
        assertThat(answer(shop, done, PAID).has("alreadyApplied")).isFalse();
        awaitState(shop, done, "DONE");
        JsonNode again = answer(shop, done, PAID);
        assertThat(again.get("result").asText()).isEqualTo("OK");
        assertThat(again.path("alreadyApplied").asBoolean()).isTrue();
        for (String other : List.of("'reject':'no'", "'fail':'no'", "'extend':'1m'")) {
            assertThat(shop.settle(done, other)).as(other).isEqualTo("STALE_DELIVERY");
        }

        JsonNode rejected = shop.one(shop.stage());
        assertThat(shop.settle(rejected, "'reject':'no'")).isEqualTo("OK");
        assertThat(answer(shop, rejected, "'reject':'no'").path("alreadyApplied").asBoolean())
                .isTrue();
        assertThat(shop.settle(rejected, PAID)).isEqualTo("STALE_DELIVERY");
    }

    @Test
    void aWorkerHasANameJsonValuesAndTypedOutputs() {
        Shop shop = once(Shop.open("", ""));
        shop.publish("{\"cents\":5}");
        shop.http().post(shop.stage() + "name=" + "x".repeat(101)).error(400);
        JsonNode task = shop.one(shop.stage() + "name=till-7&jsonValues=true&");
        assertThat(task.at("/root/value/cents").asInt()).isEqualTo(5);
        assertThat(shop.one(shop.group() + "jsonValues=true&").at("/value/cents").asInt())
                .isEqualTo(5);
        assertThat(shop.http().get("/pipelines/" + shop.name("fulfil")).ok().toString())
                .contains("till-7");
        for (String type : List.of("7", "''", "'a','headers':{'ce_type':'b'}")) {
            shop.http()
                    .post("/settle", Shop.body(List.of(task), PAID.replace("'order.paid'", type)))
                    .error(400);
        }

        assertThat(shop.settle(task, PAID)).isEqualTo("OK");
        assertThat(shop.firstOutput().type()).isEqualTo("order.paid");
        assertThat(instance(shop, task).timeline().toString()).contains("till-7");
    }

    @Test
    void anExtensionTellsTheDeadlineAndACancellation() {
        Shop shop = once(Shop.open("", ""));
        shop.publish("a");
        JsonNode task = shop.one(shop.stage());
        assertThat(minutesLeft(task)).isBetween(55L, 60L);
        assertThat(task.get("cancelling").asBoolean()).isFalse();
        assertThat(minutesLeft(answer(shop, task, "'extend':'2h'"))).isBetween(115L, 120L);
        assertThat(shop.settle(task, "'extend':'8d'")).isEqualTo("INVALID_REQUEST");

        shop.admin().pipelines().compensate(shop.name("fulfil"), task.get("instance").asText());

        JsonNode shorter = answer(shop, task, "'extend':'1s'");
        assertThat(minutesLeft(shorter)).isBetween(115L, 120L);
        assertThat(shorter.get("cancelling").asBoolean()).isTrue();
    }

    private static long minutesLeft(JsonNode task) {
        return Duration.between(Instant.now(), Instant.parse(task.get("deadline").asText()))
                .toMinutes();
    }

    @Test
    void onlyARejectIsACertainCause() {
        Shop shop = once(Shop.open("", ""));
        for (String verdict : List.of("'fail':'no answer'", "'reject':'no card'")) {
            shop.publish("a");
            JsonNode task = shop.one(shop.stage());
            shop.settle(task, verdict);
            JsonNode undo = shop.one(shop.stage().replace("charge", "undo"));
            boolean uncertain = !verdict.contains("reject");
            assertThat(undo.at("/cause/uncertain").asBoolean()).as(verdict).isEqualTo(uncertain);
            if (uncertain) {
                assertThat(undo.at("/cause/idempotencyKey")).isEqualTo(task.get("idempotencyKey"));
            }
            assertThat(shop.settle(undo, ACK)).isEqualTo("OK");
        }
    }

    @Test
    void aLateResultEndsAStageThatWasParkedAsUnknown() {
        Shop shop =
                withPipeline(
                        Shop.open("", ""),
                        "timeout: 300ms, retry: {maxAttempts: 1, onUnknown: park}");
        shop.publish("a");
        JsonNode task = shop.one(shop.stage());
        awaitState(shop, task, "PARKED");
        assertThat(shop.settle(task, "'extend':'1m'")).isEqualTo("STALE_DELIVERY");
        assertThat(shop.settle(task, PAID)).isEqualTo("OK");
        awaitState(shop, task, "DONE");
    }

    @Test
    void aTicketNeedsItsCallerItsRightAndItsPipeline() {
        Shop admin = once(Shop.on(TestNode.secured(), "", ""));
        Shop shop = admin.through(admin.node().http(admin.token("a")));
        admin.publish("a");
        JsonNode task = shop.one(shop.stage());
        assertThat(admin.settle(task, PAID)).isEqualTo("STALE_DELIVERY");

        admin.node()
                .apply(
                        "default",
                        "{kind: Role, metadata: {name: NS}, spec: {allow: [{namespace: NS, stages: ['fulfil/undo']}]}}"
                                .replace("NS", admin.namespace()));
        until(() -> shop.settle(task, "'extend':'1s'").equals("FORBIDDEN"));
        assertThat(shop.settle(task, PAID)).isEqualTo("FORBIDDEN");

        admin.token("b");
        until(() -> shop.settle(task, "'extend':'1s'").equals("OK"));
        admin.http().post("/delete?allowDataLoss=true&object=Pipeline/" + shop.name("fulfil")).ok();
        once(admin);
        assertThat(shop.settle(task, PAID)).isEqualTo("STALE_DELIVERY");
    }

    @Test
    @Tag("slow")
    void settledAndOverdueTasksLeaveRoomForMore() {
        for (String timeout : List.of("1h", "100ms")) {
            Shop shop =
                    withPipeline(
                            Shop.open("", ""), "timeout: " + timeout + ", retry: {maxAttempts: 1}");
            // Together they exceed the 32 MiB that a channel may hold.
            for (int i = 0; i < 42; i++) {
                shop.publish(Event.record("k" + i, "x".repeat(900 << 10)));
                JsonNode task = shop.one(shop.stage());
                if (timeout.equals("1h")) {
                    assertThat(shop.settle(task, PAID)).isEqualTo("OK");
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void aTicketOutlivesItsNodeAndARestartOfItsLeader() {
        try (TestNode first = ForwardingTest.start("first", "")) {
            Shop shop;
            JsonNode orphan;
            try (TestNode second = ForwardingTest.start("second", first.address())) {
                // The partition must stay on the node that goes on. A later cordon would race
                // with the balancer, which begins its moves as soon as a node has joined.
                first.http().post("/nodes/2/cordon").ok();
                shop = once(Shop.on(first, "replicas: 1", ""));
                shop.publish(
                        Event.record("a", "a").header("traceparent", "00-trace"),
                        Event.record("b", "b"));
                JsonNode before = shop.one(shop.stage());
                first.restart();
                assertThat(shop.settle(before, "'extend':'1m'")).isEqualTo("OK");
                assertThat(shop.settle(before, PAID)).isEqualTo("OK");
                awaitState(shop, before, "DONE");
                assertThat(shop.firstOutput().headers())
                        .extracting(RecordHeader::key)
                        .contains("traceparent");

                Shop there = shop.through(second.http(first.adminToken()));
                until(() -> there.http().post(there.group() + "wait=0s").status() == 200);
                assertThat(answer(there, before, PAID).path("alreadyApplied").asBoolean()).isTrue();
                orphan = there.one(there.stage());
            }
            shop.expectNothing(shop.stage());
            assertThat(shop.settle(orphan, PAID)).isEqualTo("OK");
            awaitState(shop, orphan, "DONE");
        }
    }
}
