package io.hadron.gateway.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.admin.ObjectRef;
import io.hadron.gateway.Reply;
import io.hadron.gateway.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A stream in a namespace of its own. */
record TestStream(TestNode node, String namespace) {
    static TestStream of(String spec) {
        return of(TestNode.open(), spec);
    }

    static TestStream of(TestNode node, String spec) {
        return new TestStream(node, node.namespace()).apply(spec);
    }

    TestStream apply(String spec) {
        node.apply(namespace, "{kind: Stream, metadata: {name: s}, spec: {" + spec + "}}");
        return this;
    }

    void delete() {
        node.client().admin().delete(List.of(new ObjectRef("Stream", namespace, "s")), true);
    }

    String name() {
        return namespace + "/s";
    }

    String path(String query) {
        return "/streams/" + name() + "/records?" + query;
    }

    /** Repeats a read that may have met its time limit, since that shortens the page. */
    Reply get(String query) {
        for (int attempt = 1; ; attempt++) {
            long begun = System.nanoTime();
            Reply reply = node.http().get(path(query));
            if (attempt == 3 || Duration.ofNanos(System.nanoTime() - begun).toSeconds() < 5) {
                return reply;
            }
        }
    }

    Reply post(String query, String value) {
        return post(query, "application/x-www-form-urlencoded", value.getBytes(UTF_8));
    }

    Reply post(String query, String type, byte[] body) {
        return node.http().with("Content-Type", type).post(path(query), body);
    }

    Reply lines(String query, String lines) {
        return post(query, Upload.NDJSON, lines.getBytes(UTF_8));
    }

    static Event event(int partition, String value) {
        return Event.record(null, value).partition(partition);
    }

    /** Returns the offset. */
    long add(int partition, String value) {
        return add(List.of(event(partition, value)), PublisherOptions.defaults());
    }

    /** Returns the last offset. */
    long add(List<Event> events, PublisherOptions options) {
        try (Publisher publisher = node.client().publisher(name(), options)) {
            return events.stream().map(publisher::publishAsync).toList().stream()
                    .map(CompletableFuture::join)
                    .toList()
                    .getLast()
                    .offset();
        }
    }

    static List<String> valuesOf(Reply reply) {
        return reply.ok().valueStream().map(record -> record.path("value").asText()).toList();
    }

    /** Follows the cursors from a page to the end, and returns all values, oldest first. */
    List<String> all(String query, Reply first) {
        List<String> all = new ArrayList<>(valuesOf(first));
        for (Reply page = first; !page.header("Hadron-Cursor").isEmpty(); ) {
            page = get(query + "&cursor=" + page.header("Hadron-Cursor"));
            all.addAll(query.contains("last=") ? 0 : all.size(), valuesOf(page));
        }
        return all;
    }

    List<String> all(String query) {
        return all(query, get(query));
    }
}
