package io.hadron.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.gateway.route.Route;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Sends requests to a node. Paths follow the API's prefix. */
public record Http(String base, String prefix, Map<String, String> headers) {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public static Http at(String base) {
        return new Http(base, Route.PREFIX, Map.of());
    }

    /** Returns a sender for paths outside the API. */
    public Http root() {
        return new Http(base, "", headers);
    }

    public Http with(String header, String value) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put(header, value);
        return new Http(base, prefix, all);
    }

    public Reply get(String path) {
        return send("GET", path, new byte[0]);
    }

    public Reply post(String path) {
        return post(path, "");
    }

    public Reply post(String path, String body) {
        return post(path, body.getBytes(StandardCharsets.UTF_8));
    }

    public Reply post(String path, byte[] body) {
        return send("POST", path, body);
    }

    public Reply put(String path) {
        return put(path, "");
    }

    public Reply put(String path, String body) {
        return send("PUT", path, body.getBytes(StandardCharsets.UTF_8));
    }

    public Reply delete(String path) {
        return send("DELETE", path, new byte[0]);
    }

    public Reply send(String method, String path, byte[] body) {
        var answer =
                CLIENT.sendAsync(request(method, path, body), HttpResponse.BodyHandlers.ofString())
                        .join();
        return new Reply(answer.statusCode(), answer.headers(), answer.body());
    }

    /** Opens an event stream, and asserts the status 200. */
    public Events events(String path) {
        var answer =
                CLIENT.sendAsync(
                                with("Accept", "text/event-stream")
                                        .request("GET", path, new byte[0]),
                                HttpResponse.BodyHandlers.ofLines())
                        .join();
        if (answer.statusCode() != 200) {
            throw new AssertionError(answer.statusCode() + " " + answer.body().toList());
        }
        return new Events(answer.body());
    }

    private HttpRequest request(String method, String path, byte[] body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(base + prefix + path))
                        .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                        .timeout(TestNode.PATIENCE);
        headers.forEach(request::header);
        return request.build();
    }

    /** A block of an event stream. Absent fields are empty. */
    public record Event(String id, String name, String data, String comment) {
        public JsonNode json() {
            return Reply.parse(data);
        }
    }

    /** An open event stream. Its methods wait. */
    public static final class Events implements AutoCloseable {
        private final Stream<String> body;
        private final Iterator<String> lines;

        private Events(Stream<String> body) {
            this.body = body;
            this.lines = body.iterator();
        }

        public Event next() {
            Map<String, String> fields = new HashMap<>();
            for (String line = lines.next(); !line.isEmpty(); line = lines.next()) {
                String[] sides = line.split(": ?", 2);
                fields.put(sides[0], sides[1]);
            }
            return new Event(
                    fields.getOrDefault("id", ""),
                    fields.getOrDefault("event", ""),
                    fields.getOrDefault("data", ""),
                    fields.getOrDefault("", ""));
        }

        /** Skips the blocks without data. */
        public Event nextData() {
            long begun = System.nanoTime();
            Event event = next();
            while (event.data().isEmpty()) {
                assertThat(Duration.ofNanos(System.nanoTime() - begun))
                        .as("the wait for data")
                        .isLessThan(TestNode.PATIENCE);
                event = next();
            }
            return event;
        }

        /** Returns true if the stream ends before another line. */
        public boolean ended() {
            return !lines.hasNext();
        }

        @Override
        public void close() {
            body.close();
        }
    }
}
