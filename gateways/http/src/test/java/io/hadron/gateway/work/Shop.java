package io.hadron.gateway.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.gateway.Http;
import io.hadron.gateway.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A namespace with the stream orders, the group billing, and if wanted the pipeline fulfil. */
record Shop(TestNode node, String namespace, Http http) {
    static final String ACK = "'ack':true";

    static Shop on(TestNode node, String streamSpec, String groupSpec) {
        Shop shop = new Shop(node, node.namespace(), node.http());
        node.apply(
                shop.namespace,
                """
                {kind: Stream, metadata: {name: orders}, spec: {%s}}
                ---
                {kind: Stream, metadata: {name: out}}
                ---
                {kind: Group, metadata: {name: billing}, spec: {stream: orders, backoff: {from: 1ms, to: 1ms}, %s}}
                """
                        .formatted(streamSpec, groupSpec));
        return shop;
    }

    static Shop open(String streamSpec, String groupSpec) {
        return on(TestNode.open(), streamSpec, groupSpec);
    }

    Shop withStage(String timeout) {
        node.apply(
                namespace,
                """
                kind: Pipeline
                metadata: {name: fulfil}
                spec:
                  input: orders
                  stages:
                    - name: charge
                      timeout: %s
                      retry: {maxAttempts: 9, backoff: {from: 1ms, to: 1ms}}
                      outputs: [{name: paid, stream: out}]
                """
                        .formatted(timeout));
        return this;
    }

    Shop through(Http other) {
        return new Shop(node, namespace, other);
    }

    /** Returns the secret of a new token that may only consume and work here. */
    String token(String name) {
        node.apply(
                "default",
                "{kind: Role, metadata: {name: NS}, spec: {allow: [{namespace: NS, consume: [orders], groups: [billing], stages: ['fulfil/charge']}]}}"
                        .replace("NS", namespace));
        return admin().access().createToken(namespace + name, List.of(namespace)).secret();
    }

    Admin admin() {
        return node.client().admin();
    }

    String name(String object) {
        return namespace + "/" + object;
    }

    String group() {
        return "/groups/" + name("billing") + "/receive?";
    }

    String stage() {
        return "/pipelines/" + name("fulfil") + "/stages/charge/receive?";
    }

    void publish(Event... events) {
        try (Publisher publisher = node.client().publisher(name("orders"))) {
            for (Event event : events) {
                var _ = publisher.async().publish(event);
            }
            publisher.flush();
        }
    }

    void publish(String... values) {
        publish(Stream.of(values).map(value -> Event.record("k", value)).toArray(Event[]::new));
    }

    void publishToEach(int partitions) {
        publish(
                IntStream.range(0, partitions)
                        .mapToObj(each -> Event.record(null, "v").partition(each))
                        .toArray(Event[]::new));
    }

    JsonNode one(String receive) {
        JsonNode items = http.post(receive + "wait=60s").ok();
        assertThat(items).hasSize(1);
        return items.get(0);
    }

    List<JsonNode> many(int count) {
        List<JsonNode> items = new ArrayList<>();
        TestNode.until(() -> {
            http.post(group() + "lease=1h&max=" + Math.min(1_000, count - items.size()))
                    .ok()
                    .forEach(items::add);
            return items.size() == count;
        });
        return items;
    }

    void expectNothing(String receive) {
        assertThat(http.post(receive + "wait=0s").ok()).isEmpty();
    }

    /** The verdict has single quotes. */
    static String body(List<JsonNode> items, String verdict) {
        return items.stream()
                .map(item -> "{'ticket':" + item.get("ticket") + "," + verdict + "}")
                .collect(Collectors.joining(",", "[", "]"))
                .replace('\'', '"');
    }

    String settle(JsonNode item, String verdict) {
        return settle(List.of(item), verdict).getFirst();
    }

    List<String> settle(List<JsonNode> items, String verdict) {
        JsonNode results = http.post("/settle", body(items, verdict)).ok();
        assertThat(results.findValues("ticket"))
                .isEqualTo(items.stream().map(item -> item.get("ticket")).toList());
        return results.findValuesAsText("result");
    }

    Message firstOutput() {
        try (var reader = node.client().reader(name("out")).from(StartAt.first()).open()) {
            return Objects.requireNonNull(reader.poll(TestNode.PATIENCE));
        }
    }

    /** Starts a receive of the group, and returns its status later. */
    CompletableFuture<Integer> waiting() {
        var status =
                CompletableFuture.supplyAsync(
                        () -> http.post(group() + "wait=60s").status(), Thread::startVirtualThread);
        TestNode.until(() -> credit() > 0);
        return status;
    }

    long credit() {
        return admin().group(name("billing")).partitions().stream()
                .flatMap(partition -> partition.members().stream())
                .mapToLong(member -> member.credit())
                .sum();
    }

    long inFlight() {
        return admin().group(name("billing")).partitions().stream()
                .mapToLong(partition -> partition.counts().inFlight())
                .sum();
    }
}
