package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.cli.demo.DemoNode;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what operators see and do on a cluster of three node processes, started by one command. */
@Tag("e2e")
@Tag("slow")
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ThreeNodesTest {
    @TempDir private static Path folder;

    private static DemoNode cluster;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        var settings = Map.of("HADRON_STORAGE_RESERVE", "1MiB");
        cluster = DemoNode.start(folder.resolve("cluster"), 3, settings);
        String stream =
                """
                kind: Stream
                metadata: {name: orders}
                spec: {partitions: 6, replicas: 3}
                """;
        assertThat(run(stream, "apply", "-f", "-").code()).isZero();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        cluster.close();
    }

    private static CliRun run(String input, String... arguments) {
        return CliRun.at(cluster.url()).input(input).run(arguments);
    }

    private static JsonNode json(String... arguments) {
        CliRun run = CliRun.at(cluster.url()).run(arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run.json();
    }

    private static JsonNode node(String id) {
        return json("node", "describe", id);
    }

    /** Each look is a command with a connection of its own. */
    private static ConditionFactory slowly() {
        return await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(500));
    }

    private static void awaitWell() {
        slowly().until(ThreeNodesTest::isWell);
    }

    private static boolean isWell() {
        JsonNode groups = json("cluster", "status").path("groups");
        return groups.path("underReplicated").asInt() == 0
                && groups.path("leaderless").asInt() == 0;
    }

    @Test
    @Order(1)
    void nodesTellWhatTheyAre() {
        // On a busy machine a leader can move, and the balancer brings it back.
        slowly().untilAsserted(() ->
                assertThat(json("node", "list"))
                        .allMatch(node -> node.path("leaders").asInt() == 2));
        JsonNode status = json("cluster", "status");
        assertThat(status.path("ready").asBoolean()).isTrue();
        assertThat(status.path("controllerVoters")).hasSize(3);
        List<String> roles = new ArrayList<>();
        for (JsonNode node : json("node", "list")) {
            assertThat(node.path("state").asText()).isEqualTo("up");
            assertThat(ProcessHandle.of(node.path("pid").asLong())).isPresent();
            assertThat(node.path("replicas").asInt()).isEqualTo(6);
            assertThat(node.path("leaders").asInt()).isEqualTo(2);
            roles.add(node.path("crc").asText());
            JsonNode groups = node(node.path("id").asText()).path("groups");
            assertThat(groups.path("leaders"))
                    .hasSize(2)
                    .allMatch(name -> name.asText().startsWith("SPC default/orders/"));
            assertThat(groups.path("onlyCopies")).isEmpty();
        }
        assertThat(roles).containsExactlyInAnyOrder("leader", "voter", "voter");
    }

    @Test
    @Order(2)
    void anyNodeIsAnEntryPoint() {
        for (String address : cluster.url().substring("hadron://".length()).split(",")) {
            CliRun run =
                    CliRun.at("hadron://" + address).input("1\n2\n3\n").run("pub", "orders", "-q");
            assertThat(run.code()).as(run.err()).isZero();
            assertThat(
                            CliRun.at("hadron://" + address)
                                    .run("describe", "Stream/default/orders")
                                    .json()
                                    .path("status")
                                    .path("partitions"))
                    .hasSize(6)
                    .allMatch(partition -> partition.path("serving").asBoolean());
        }
    }

    @Test
    @Order(2)
    void topicsSpanAllNodes() {
        String[] addresses = cluster.url().substring("hadron://".length()).split(",");
        List<String> seen = new CopyOnWriteArrayList<>();
        try (HadronClient asker = HadronClient.connect("hadron://" + addresses[0]);
                HadronClient second = HadronClient.connect("hadron://" + addresses[1]);
                HadronClient third = HadronClient.connect("hadron://" + addresses[2])) {
            second.topics().subscribe("news.*", message -> seen.add("all " + message.valueText()));
            List.of(second, third)
                    .forEach(member ->
                            member.topics()
                                    .subscribe(
                                            "news.>",
                                            "q",
                                            message -> seen.add("queue " + message.valueText())));
            third.topics().respond("echo", request -> Event.record(null, request.value()));
            assertThat(asker.topics().request("echo", Event.record(null, "hello")).valueText())
                    .isEqualTo("hello");
            IntStream.range(0, 50)
                    .forEach(i -> asker.topics().publish("news.a", Event.record(null, "m" + i)));
            await().atMost(Duration.ofSeconds(30)).until(() -> seen.size() >= 100);
            assertThat(seen).hasSize(100).doesNotHaveDuplicates();
        }
    }

    @Test
    @Order(3)
    void aDrainedNodeLeadsNothingAndClientsDoNotNotice() {
        try (HadronClient client = HadronClient.connect(cluster.url());
                Publisher publisher = client.publisher("orders")) {
            List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                receipts.add(publisher.publishAsync(Event.record("k" + i, "v")));
            }
            JsonNode drained = json("node", "drain", "3");
            for (int i = 0; i < 200; i++) {
                receipts.add(publisher.publishAsync(Event.record("k" + i, "v")));
            }
            receipts.forEach(CompletableFuture::join);
            assertThat(drained.path("leaders").asInt()).isZero();
            assertThat(drained.path("empty").asBoolean()).isFalse();
        }
        assertThat(json("node", "uncordon", "3").path("mode").asText()).isEqualTo("active");
        json("cluster", "rebalance");
        slowly().until(() -> node("3").path("leaders").asInt() == 2);
    }

    @Test
    @Order(4)
    void aNodeWithTheLastCopiesIsNotRemoved() {
        CliRun refused = CliRun.at(cluster.url()).run("node", "remove", "3");
        assertThat(refused.code()).as(refused.err()).isEqualTo(4);
    }

    @Test
    @Order(5)
    void aKilledNodeIsLatency() {
        awaitWell();
        String leader =
                json("describe", "Stream/default/orders")
                        .path("status")
                        .path("partitions")
                        .path(0)
                        .path("leader")
                        .asText();
        try (HadronClient client = HadronClient.connect(cluster.url());
                Publisher publisher = client.publisher("orders")) {
            publisher.publish(Event.record(null, "before").partition(0));
            assertThat(
                            ProcessHandle.of(node(leader).path("pid").asLong())
                                    .orElseThrow()
                                    .destroyForcibly())
                    .isTrue();
            List<CompletableFuture<Receipt>> receipts =
                    IntStream.range(0, 100)
                            .mapToObj(i ->
                                    publisher.publishAsync(
                                            Event.record(null, "v" + i).partition(0)))
                            .collect(Collectors.toList());
            receipts.forEach(CompletableFuture::join);
        }
        assertThat(node(leader).path("state").asText()).isEqualTo("down");
        assertThat(json("cluster", "status").path("groups").path("underReplicated").asInt())
                .isEqualTo(6);
    }

    @Test
    @Order(6)
    void allOfItStartsAgain() throws IOException, InterruptedException {
        json("node", "set", "2", "--zone", "b", "--rack", "r7");
        cluster.stop();
        assertThat(Files.exists(folder.resolve("cluster/cluster.properties"))).isTrue();
        cluster.restart();
        awaitWell();
        assertThat(json("node", "list"))
                .hasSize(3)
                .allMatch(node -> node.path("state").asText().equals("up"));
        assertThat(node("2").path("rack").asText()).as("what was set").isEqualTo("b/r7");
    }

    /**
     * One of two replicas is no majority, but the controller still has two of its three replicas.
     */
    @Test
    @Order(7)
    void allThatLostTheirMajorityIsRecoveredTogether() {
        String stream =
                """
                kind: Stream
                metadata: {name: pairs}
                spec: {partitions: 6, replicas: 2}
                """;
        assertThat(run(stream, "apply", "-f", "-").code()).isZero();
        assertThat(run("1\n2\n3\n", "pub", "pairs", "-q").code()).isZero();
        awaitWell();
        // A node that is taken for down during the apply gets no replica.
        slowly().until(ThreeNodesTest::spreadsPairs);
        awaitWell();
        ProcessHandle.of(node("3").path("pid").asLong()).orElseThrow().destroyForcibly();
        slowly().untilAsserted(() ->
                assertThat(groups("unavailable"))
                        .as(() -> json("cluster", "status") + " " + json("node", "list"))
                        .isPositive());
        int lost = groups("unavailable");

        CliRun foretold = recover("--all-lost", "--leader", "1");
        assertThat(foretold.code()).as(foretold.err()).isEqualTo(4);
        assertThat(foretold.err()).contains("--accept-loss");
        JsonNode first = foretold.json();
        assertThat(first)
                .isNotEmpty()
                .allMatch(row -> row.path("state").asText().equals("recoverable"));
        assertThat(recover("--all-lost", "--leader", "1", "--accept-loss").code()).isEqualTo(2);
        assertThat(json("cluster", "audit")).as("nothing was done").isEmpty();

        List<String> named = new ArrayList<>(List.of("orders/0"));
        first.forEach(row -> named.add(row.path("partition").asText()));
        named.addAll(List.of("--leader", "1", "--accept-loss", "--yes"));
        CliRun some = recover(named.toArray(String[]::new));
        assertThat(some.code()).as(some.err()).isEqualTo(1);
        assertThat(some.json().findValuesAsText("state"))
                .as("one that fails does not stop the others")
                .startsWith("failed", "recovered")
                .hasSize(first.size() + 1);

        CliRun rest = recover("--all-lost", "--leader", "2", "--accept-loss", "--yes");
        assertThat(rest.code()).as(rest.out() + rest.err()).isZero();
        assertThat(rest.json())
                .hasSize(lost - first.size())
                .allMatch(row -> row.path("state").asText().equals("recovered"));
        slowly().until(() -> groups("leaderless") == 0);
        assertThat(json("cluster", "audit")).hasSize(lost);
    }

    private static boolean spreadsPairs() {
        boolean spread = node("3").path("replicas").asInt() > 6;
        if (!spread) {
            json("cluster", "rebalance");
        }
        return spread;
    }

    private static int groups(String state) {
        return json("cluster", "status").path("groups").path(state).asInt();
    }

    private static CliRun recover(String... arguments) {
        List<String> line = new ArrayList<>(List.of("cluster", "recover"));
        line.addAll(List.of(arguments));
        return CliRun.at(cluster.url()).run(line.toArray(String[]::new));
    }
}
