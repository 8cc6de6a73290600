package io.hadron.gateway.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.pipeline.TaskPuller;
import io.hadron.client.internal.pipeline.TaskTicket;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import io.hadron.gateway.records.ReadBuffers;
import io.hadron.server.gateway.MemoryBudget;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SettleAndReceiveTest {
    private static final String PAID = "'outputs':{'paid':{'value':'r'}}";

    private static String next(Shop shop) {
        return "/settle?pipeline=" + shop.name("fulfil") + "&stage=charge&";
    }

    private static JsonNode exchange(Shop shop, String wait, String verdict, JsonNode... tasks) {
        return shop.http()
                .post(next(shop) + "wait=" + wait, Shop.body(List.of(tasks), verdict))
                .ok();
    }

    private static JsonNode task(Shop shop) {
        JsonNode tasks = exchange(shop, "60s", "").get("tasks");
        assertThat(tasks).hasSize(1);
        return tasks.get(0);
    }

    private static long requests(Shop shop) {
        return shop.http()
                .root()
                .get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith("hadron_requests_total"))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    void aTaskTakesOneExchangeAndOneRequestToItsLeader() {
        int count = 30;
        Shop shop = Shop.open("", "").withStage("1h");
        shop.publish(
                IntStream.rangeClosed(0, count)
                        .mapToObj(i -> Event.record("k" + i, "v"))
                        .toArray(Event[]::new));
        JsonNode task = task(shop);

        List<Long> costs = new ArrayList<>();
        List<Integer> waiting = new ArrayList<>();
        long before = requests(shop);
        for (int i = 0; i < count; i++) {
            JsonNode answer = exchange(shop, "60s", PAID, task);
            long after = requests(shop);
            costs.add(after - before);
            before = after;
            waiting.add(answer.get("waiting").asInt());
            assertThat(answer.at("/results/0/result").asText()).isEqualTo("OK");
            task = answer.at("/tasks/0");
        }

        // On a slow machine, some tasks last long enough to be confirmed.
        assertThat(costs).contains(1L);
        assertThat(waiting).anyMatch(tasks -> tasks > count / 2).endsWith(0);
    }

    @Test
    void aVerdictWhoseAnswerWasLostCountsOnce() {
        Shop shop = Shop.open("", "").withStage("1h");
        shop.publish("a");
        JsonNode task = task(shop);
        assertThat(exchange(shop, "0s", PAID, task).get("tasks")).isEmpty();

        assertThat(exchange(shop, "0s", PAID, task).at("/results/0/alreadyApplied").asBoolean())
                .isTrue();
    }

    @Test
    @Timeout(50)
    void aRefusalOrAnExtensionEndsTheWait() {
        Shop shop = Shop.open("", "").withStage("1h");
        shop.publish("a");
        JsonNode task = task(shop);

        assertThat(exchange(shop, "60s", "'extend':'2h'", task).at("/results/0/result").asText())
                .isEqualTo("OK");
        assertThat(exchange(shop, "60s", Shop.ACK, task).at("/results/0/result").asText())
                .isEqualTo("OUTPUTS_MISMATCH");
    }

    @Test
    void badParametersSettleNothingAndAFailedReceiveStillGivesTheResults() {
        Shop shop = Shop.open("", "").withStage("1h");
        shop.publish("a");
        String body = Shop.body(List.of(task(shop)), PAID);
        for (String target :
                List.of(
                        "/settle?stage=charge",
                        "/settle?max=2",
                        next(shop) + "max=0",
                        "/settle?stage=a&pipeline=a/b/c")) {
            shop.http().post(target, body).error(400);
        }
        String unknown = next(shop).replace("charge", "ship");
        shop.http().post(unknown, "[]").error(404);
        Reply reply = shop.http().post(unknown, body);

        assertThat(reply.ok().at("/results/0/result").asText()).isEqualTo("OK");
        assertThat(reply.json().at("/results/0").has("alreadyApplied")).isFalse();
        assertThat(reply.header("Hadron-Notes")).contains("no stage ship");
    }

    @Test
    void theNextTasksNeedTheRightOnTheirStage() {
        Shop admin = Shop.on(TestNode.secured(), "", "").withStage("1h");
        Shop other = Shop.on(TestNode.secured(), "", "");
        admin.through(admin.node().http(other.token("a")))
                .http()
                .post(next(admin), "[]")
                .error(403);
    }

    @Test
    void aPausedPipelineGivesNoTasksAndASurplusPaysNoAttempt() {
        Shop shop = Shop.open("partitions: 3", "").withStage("1h");
        var first = CompletableFuture.supplyAsync(() -> task(shop), Thread::startVirtualThread);
        TestNode.until(() ->
                !shop.admin()
                        .pipelines()
                        .describe(shop.name("fulfil"))
                        .stages()
                        .getFirst()
                        .workers()
                        .isEmpty());
        shop.publishToEach(3);
        JsonNode task = first.join();
        shop.admin().pipelines().pause(shop.name("fulfil"));
        // A plain receive asks the leaders about each task that is left at the node.
        shop.expectNothing(shop.stage());
        assertThat(exchange(shop, "0s", PAID, task).get("tasks")).isEmpty();
        shop.admin().pipelines().resume(shop.name("fulfil"));

        assertThat(List.of(task(shop), task(shop)))
                .allMatch(each -> each.get("attempt").asInt() == 1);
    }

    @Test
    void aCallerThatHasLeftCostsNoAttempt() throws IOException {
        Shop shop = Shop.open("", "").withStage("1h");
        shop.publish("a");
        String body = Shop.body(List.of(task(shop)), PAID);
        URI node = URI.create(shop.node().base());
        try (Socket socket = new Socket(node.getHost(), node.getPort())) {
            socket.getOutputStream()
                    .write(
                            "POST /api/v1%swait=60s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(next(shop), body.length(), body)
                                    .getBytes(StandardCharsets.UTF_8));
            assertThat(shop.firstOutput().valueText()).isEqualTo("r");
        }
        shop.publish("b");

        assertThat(task(shop).get("attempt").asInt()).isOne();
    }

    @Test
    void theNodeConfirmsATaskOfASilentWorkerSoThatItsAttemptCounts() {
        Shop shop = Shop.open("", "").withStage("3s");
        shop.publish("a");
        assertThat(task(shop).get("attempt").asInt()).isOne();

        assertThat(task(shop).get("attempt").asInt()).isEqualTo(2);
    }

    @Test
    void aKeptTaskThatHasMovedIsResumed() {
        Shop shop = Shop.open("", "").withStage("1h");
        shop.publish("a");
        JsonNode task = task(shop);
        TaskTicket ticket =
                Objects.requireNonNull(
                        TaskTicket.parse(
                                Base64.getUrlDecoder()
                                        .decode(task.get("ticket").asText().split("\\.", -1)[1])));
        try (TaskPuller elsewhere =
                ClientTools.pullTasks(
                        shop.node().client().stage(shop.name("fulfil"), "charge"),
                        new ReadBuffers(new MemoryBudget(1 << 20)))) {
            elsewhere.extend(ticket, Duration.ofHours(2), TestNode.PATIENCE).join();
        }

        assertThat(shop.settle(task, Shop.ACK)).isEqualTo("OUTPUTS_MISMATCH");
        assertThat(
                        shop.admin()
                                .pipelines()
                                .instance(shop.name("fulfil"), task.get("instance").asText())
                                .state())
                .isEqualTo("PARKED");
    }

    @Test
    @Tag("slow")
    void aTaskOutlivesARestartOfItsNode() {
        try (TestNode node = ForwardingTest.start("first", "")) {
            Shop shop = Shop.on(node, "replicas: 1", "").withStage("1h");
            shop.publish("a");
            JsonNode task = task(shop);
            node.restart();
            shop.expectNothing(shop.stage());

            assertThat(exchange(shop, "0s", PAID, task).at("/results/0/result").asText())
                    .isEqualTo("OK");
            assertThat(shop.firstOutput().valueText()).isEqualTo("r");
        }
    }
}
