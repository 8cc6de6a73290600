package io.hadron.system.durable;

import static io.hadron.server.fixture.InProcessBroker.PATIENCE;
import static io.hadron.server.fixture.InProcessBroker.unchecked;
import static io.hadron.system.durable.Scene.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.hadron.client.HadronClient;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.core.survival.Fate;
import io.hadron.core.survival.Hazard;
import io.hadron.operations.Json;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The calls of one fixture. In all texts, a dollar sign stands for the fixture's own name. */
final class User {
    static final String COMPACTED =
            "retention: {compact: true, compactAfter: 1s, compactWithin: 1s, tombstoneTime: 1s, unfinished: delete}";

    /**
     * Compaction keeps the last record. A tombstone of this key, which users ignore, lets all
     * theirs go.
     */
    static final String LAST_KEY = "nobody";

    /** The cluster has refused a request because of key compaction. */
    static final class Refused extends RuntimeException {}

    final Scene scene;
    final String name;

    /** Work between the first copy and the last one. */
    Runnable laterChange = () -> {};

    /** Work after the last copy, which the hazard may take away. */
    Runnable lateWork = () -> {};

    User(Scene scene, String name) {
        this.scene = scene;
        this.name = name;
    }

    String own(String text) {
        return text.replace("$", name);
    }

    HadronClient client() {
        return scene.node.client();
    }

    Admin admin() {
        return client().admin();
    }

    String run(String line) {
        return Scene.run(scene.node, own(line));
    }

    /** Creates the stream with the fixture's name. Retention, compaction and the tier act on it. */
    void stream(String... fields) {
        String spec = Stream.of(fields).map(field -> field + ", ").collect(Collectors.joining());
        apply(
                "Stream",
                "$",
                spec + (scene.hazard == Hazard.COMPACTION ? "retention: {compact: true}" : ""));
        scene.exposed.put(name, spec);
    }

    void apply(String kind, String object, String spec) {
        String offsets = scene.dense && kind.equals("Stream") ? "offsets: dense, " : "";
        post(
                "/apply",
                "{kind: %s, metadata: {name: %s}, spec: {%s}}"
                        .formatted(kind, object, offsets + spec));
    }

    boolean has(String kind) {
        return Scene.attempt(scene.node, own("get " + kind + " $"), "").code() == 0;
    }

    /** Returns the fate of an object that is missing, and that the report must name. */
    Fate named(String pattern) {
        assertThat(scene.report).containsPattern("(?i)" + own(pattern));
        return Fate.REPORTED;
    }

    /** Publishes a record whose value is its key, and returns the receipt. */
    JsonNode publish(String key, String... parameters) {
        String query = Stream.of(parameters).map(each -> "&" + each).collect(Collectors.joining());
        return post("/streams/default/$/records?key=" + key + query, key).get(0);
    }

    JsonNode records(String stream) {
        return records(send("GET", recordsOf(stream) + "&from=first", ""), stream);
    }

    static String recordsOf(String stream) {
        return "/streams/default/" + stream + "/records?count=1000&addressed=true";
    }

    /** Reads from this page to the end. On a busy machine, a page may end before it is full. */
    JsonNode records(HttpResponse<String> page, String stream) {
        ArrayNode all = (ArrayNode) json(page);
        Optional<String> cursor = page.headers().firstValue("Hadron-Cursor");
        while (cursor.isPresent()) {
            var next = send("GET", recordsOf(stream) + "&cursor=" + cursor.orElseThrow(), "");
            all.addAll((ArrayNode) json(next));
            cursor = next.headers().firstValue("Hadron-Cursor");
        }
        return all.removeIf(User::isLastTombstone);
    }

    private static boolean isLastTombstone(JsonNode record) {
        return record.path("key").asText().equals(LAST_KEY);
    }

    List<String> values(String stream) {
        return records(stream).findValuesAsText("value");
    }

    void trim() {
        long end = admin().offsets(name, StartAt.first()).getFirst().committedEnd();
        admin().trim(name, 0, end);
        assertThat(values("$")).isEmpty();
    }

    /** Waits until the present records of the stream have left its leaders' disks. */
    void awaitTiered() {
        JsonNode records = records("$");
        patiently()
                .untilAsserted(() -> {
                    JsonNode rows = get("/tier?stream=default/$");
                    for (JsonNode record : records) {
                        // The figure is absent until the leader has heard of retention.local.
                        JsonNode row = rows.path(record.get("partition").asInt());
                        assertThat(row.path("localFirst").asLong(-1))
                                .as("the first local offset of %s", name)
                                .isGreaterThan(record.get("offset").asLong());
                    }
                });
    }

    /** Waits for the next message of a group, or the next task of a stage. */
    JsonNode receive(String path) {
        JsonNode item =
                patiently()
                        .alias(own(path))
                        .until(() -> post(path + "/receive?wait=1s", ""), items -> !items.isEmpty())
                        .get(0);
        if (isLastTombstone(item)) {
            settle(item, "'ack':true");
            return receive(path);
        }
        return item;
    }

    /** The verdict has single quotes in place of JSON's double ones. */
    void settle(JsonNode item, String verdict) {
        JsonNode results =
                post(
                        "/settle",
                        "[{\"ticket\":"
                                + item.get("ticket")
                                + ","
                                + verdict.replace('\'', '"')
                                + "}]");
        assertThat(results.findValue("message")).isNull();
    }

    JsonNode get(String path) {
        return json(send("GET", path, ""));
    }

    JsonNode post(String path, String body) {
        return json(send("POST", path, body));
    }

    /** Repeats a request that a busy or starting node has failed, where that is safe. */
    HttpResponse<String> send(String method, String path, String body) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(scene.node.base() + "/api/v1" + own(path)))
                        .method(method, HttpRequest.BodyPublishers.ofString(own(body)))
                        .timeout(PATIENCE)
                        .build();
        boolean repeatable = method.equals("GET") || path.equals("/apply");
        return patiently()
                .until(
                        () -> scene.http.send(request, HttpResponse.BodyHandlers.ofString()),
                        answer ->
                                answer.statusCode() < 503
                                        || !(repeatable || answer.body().contains("DEFINITE")));
    }

    static JsonNode json(HttpResponse<String> answer) {
        if (answer.statusCode() / 100 == 4 && answer.body().contains("compact")) {
            throw new Refused();
        }
        assertThat(answer.statusCode()).as("%s: %s", answer.uri(), answer.body()).isEqualTo(200);
        return unchecked(() -> Json.parse(answer.body()));
    }
}
