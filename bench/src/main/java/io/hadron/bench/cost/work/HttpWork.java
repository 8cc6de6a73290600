package io.hadron.bench.cost.work;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.bench.compare.HttpApi;
import io.hadron.bench.output.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Causes work over one HTTP connection. */
final class HttpWork {
    private final String name;
    private final HttpApi.Connection http;
    private final String value = new String(Unit.value(), StandardCharsets.US_ASCII);

    HttpWork(Scene scene, Door door) throws IOException {
        name = "default/" + scene.name();
        http = new HttpApi.Connection(scene.own(door.connect(door.member().httpPort())));
    }

    Work open(Unit unit) {
        String record = "{\"value\":\"" + value + "\"}";
        String lines = (record + "\n").repeat(unit.records());
        return switch (unit) {
            case RECORD -> () -> publish("");
            case HANDLED -> () -> settle("/groups/" + name, "\"ack\":true");
            case TRANSACTION -> () -> publish("?atomic=true");
            case STAGE ->
                    () ->
                            settle(
                                    "/pipelines/" + name + "/stages/only",
                                    "\"outputs\":{\"out\":" + record + "}");
            case TRIGGER, ROUND, BULK ->
                    throw new IllegalArgumentException("only the native path has this unit");
            case BATCH ->
                    () -> post("/streams/" + name + "/records", "application/x-ndjson", lines);
            case IDLE -> throw new IllegalArgumentException("an idle connection does no work");
        };
    }

    private void publish(String query) {
        post("/streams/" + name + "/records" + query, "application/octet-stream", value);
    }

    /** Publishes a record, receives it from a group or a stage, and settles it. */
    private void settle(String source, String verdict) {
        publish("");
        JsonNode items = ask(source + "/receive?wait=60s", "");
        if (items.size() != 1) {
            throw new IllegalStateException("received " + items.size() + " items instead of one");
        }
        JsonNode results =
                ask(
                        "/settle",
                        "[{\"ticket\":" + items.path(0).path("ticket") + "," + verdict + "}]");
        if (!results.path(0).path("result").asText().equals("OK")) {
            throw new IllegalStateException("a settlement has failed: " + results);
        }
    }

    private JsonNode ask(String path, String body) {
        return Json.parse(
                new String(post(path, "application/json", body), StandardCharsets.UTF_8),
                JsonNode.class);
    }

    private byte[] post(String path, String type, String body) {
        return http.call("POST", path, type, body.getBytes(StandardCharsets.UTF_8));
    }
}
