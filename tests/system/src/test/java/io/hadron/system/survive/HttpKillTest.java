package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.admin.ChangeSet;
import io.hadron.operations.Json;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers receive on one node and settle on the next, while a node is killed. */
@Tag("slow")
class HttpKillTest {
    private static final int MESSAGES = 240;
    private static final int WORKERS = 3;
    private static final int VICTIM = 1;
    private static final int SURVIVOR = 2;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String RECEIVE = "/groups/default/billing/receive?lease=1h";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<Integer, Integer> ports = new ConcurrentHashMap<>();
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    /** For each message, the time of its OK. */
    private final Map<String, Long> confirmed = new ConcurrentHashMap<>();

    private final Set<String> unknown = ConcurrentHashMap.newKeySet();
    private final Set<String> returned = ConcurrentHashMap.newKeySet();
    private final long startNanos = System.nanoTime();
    private volatile boolean done;

    @Test
    void nothingIsLostAndNoConfirmedMessageReturns(@TempDir Path folder) throws Exception {
        try (RealCluster cluster = RealCluster.start(folder, 1);
                HadronClient client = grow(cluster);
                http) {
            client.admin()
                    .apply(
                            ChangeSet.of(
                                    "shop.yaml",
                                    """
                                    {kind: Stream, metadata: {name: orders}, spec: {partitions: 3, replicas: 3}}
                                    ---
                                    {kind: Group, metadata: {name: billing}, spec: {stream: orders}}
                                    """));
            cluster.awaitWell();
            try (Publisher publisher = client.publisher("orders")) {
                for (int i = 0; i < MESSAGES; i++) {
                    var _ = publisher.async().publish(Event.record("k" + i, "m" + i));
                }
                publisher.flush();
            }
            reached("published");
            await("the victim leads a partition")
                    .atMost(PATIENCE)
                    .until(() ->
                            IntStream.range(0, 3)
                                    .anyMatch(index ->
                                            RealCluster.leader(client, "orders", index) == VICTIM));
            JsonNode orphan = post(VICTIM, RECEIVE + "&wait=60s", "");
            List<CompletableFuture<Void>> workers =
                    IntStream.range(0, WORKERS)
                            .mapToObj(first ->
                                    CompletableFuture.runAsync(
                                            () -> work(first), Thread::startVirtualThread))
                            .toList();
            try {
                await().atMost(PATIENCE)
                        .pollInterval(Duration.ofMillis(2))
                        .until(() -> confirmed.size() > MESSAGES / 3);
                cluster.node(VICTIM).kill();
                reached("killed");
                counts.put("OK before the kill", confirmed.size());
                await().atMost(PATIENCE).until(() -> isStale(SURVIVOR, orphan));
                reached("its ticket is stale");
                await().atMost(PATIENCE).until(() -> unaccounted() == 0);
                reached("all settled");
                await().atMost(PATIENCE)
                        .until(() -> {
                            var group = client.admin().group("billing");
                            return group.unanswered().isEmpty() && group.lag() == 0;
                        });
            } finally {
                done = true;
                workers.forEach(CompletableFuture::join);
                System.out.println(
                        MESSAGES
                                + " messages, "
                                + unaccounted()
                                + " lost, "
                                + returned.size()
                                + " returned after OK; "
                                + new TreeMap<>(counts));
            }
            reached("no lag");
            assertThat(returned).isEmpty();
            assertThat(confirmed).containsKey(orphan.at("/0/value").asText());
        }
    }

    /** Adds the two nodes that survive, and connects to all three. */
    private HadronClient grow(RealCluster cluster) {
        ports.put(VICTIM, cluster.node(VICTIM).adminPort());
        for (int node = 2; node <= 3; node++) {
            ports.put(node, cluster.addInProcess().adminPort());
        }
        cluster.awaitVoters(3);
        return cluster.connect();
    }

    private void reached(String step) {
        System.out.println((System.nanoTime() - startNanos) / 1_000_000 + " ms: " + step);
    }

    /** Counts the messages for which no ack was confirmed or left in doubt. */
    private long unaccounted() {
        return IntStream.range(0, MESSAGES)
                .mapToObj(i -> "m" + i)
                .filter(value -> !confirmed.containsKey(value) && !unknown.contains(value))
                .count();
    }

    private boolean isStale(int node, JsonNode items) {
        String result = post(node, "/settle", acks(items)).at("/0/result").asText();
        assertThat(result).isNotEqualTo("OK");
        return result.equals("STALE_DELIVERY");
    }

    private void work(int first) {
        for (int turn = first; !done; ) {
            long askedNanos = System.nanoTime();
            JsonNode items = post(turn++ % 3 + 1, RECEIVE + "&max=5&wait=500ms", "");
            List<String> values = items.findValuesAsText("value");
            counts.merge("received", values.size(), Integer::sum);
            values.stream()
                    .filter(value -> confirmed.getOrDefault(value, askedNanos) - askedNanos < 0)
                    .forEach(returned::add);
            boolean settled = values.isEmpty();
            while (!settled && !done) {
                settled = settle(turn++ % 3 + 1, items, values);
            }
        }
    }

    /** Returns false if the settlement must be sent again. */
    private boolean settle(int node, JsonNode items, List<String> values) {
        List<String> results;
        try {
            results = send(node, "/settle", acks(items)).findValuesAsText("result");
        } catch (ConnectException e) {
            return false;
        } catch (IOException e) {
            results = Collections.nCopies(values.size(), "UNKNOWN");
        }
        for (int i = 0; i < results.size(); i++) {
            counts.merge(results.get(i), 1, Integer::sum);
            if (results.get(i).equals("UNKNOWN")) {
                unknown.add(values.get(i));
            } else if (results.get(i).equals("OK")
                    && confirmed.putIfAbsent(values.get(i), System.nanoTime()) != null) {
                returned.add(values.get(i));
            }
        }
        return !results.isEmpty()
                && !results.contains("UNKNOWN")
                && !results.contains("UNAVAILABLE");
    }

    private static String acks(JsonNode items) {
        ArrayNode acks = Json.array();
        items.forEach(item -> acks.addObject().put("ack", true).set("ticket", item.get("ticket")));
        return Json.compact(acks);
    }

    /** Returns no items if the node is away. */
    private JsonNode post(int node, String path, String body) {
        try {
            return send(node, path, body);
        } catch (IOException e) {
            return Json.array();
        }
    }

    private JsonNode send(int node, String path, String body) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + ports.get(node) + "/api/v1" + path);
        try {
            var response =
                    http.send(
                            HttpRequest.newBuilder(uri)
                                    .timeout(PATIENCE)
                                    .POST(HttpRequest.BodyPublishers.ofString(body))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isIn(200, 503);
            return response.statusCode() == 200 ? Json.parse(response.body()) : Json.array();
        } catch (InterruptedException | HttpTimeoutException e) {
            throw new IllegalStateException(e);
        }
    }
}
