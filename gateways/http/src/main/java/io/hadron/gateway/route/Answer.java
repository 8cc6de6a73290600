package io.hadron.gateway.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.operations.Json;
import io.hadron.operations.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The result of a handler. */
public final class Answer {
    sealed interface Content {}

    record Tree(JsonNode json) implements Content {}

    record Reported(JsonNode json, Report<?> report) implements Content {}

    record Bytes(String type, List<byte[]> parts, boolean needsRoom) implements Content {}

    record Failed(Throwable failure, ObjectNode more) implements Content {}

    record Events(EventFeed feed) implements Content {}

    record Unbuffered(JsonNode json) implements Content {}

    private final Content content;
    private final List<Map.Entry<String, String>> headers = new ArrayList<>();
    private int status = 200;
    private boolean unbuffered;

    Answer(Content content) {
        this.content = content;
    }

    public static Answer json(JsonNode json) {
        return new Answer(new Tree(json));
    }

    public static Answer json(List<? extends JsonNode> rows) {
        return json(Json.array().addAll(rows));
    }

    /**
     * Answers with a report of a node or of a list of nodes. An incomplete reading has the status
     * 200 and the header {@code Hadron-Shortfall}. A failure, or an incomplete change, is an error
     * with the JSON as its {@code result}.
     */
    public static Answer report(Report<?> report) {
        JsonNode json =
                report.json() instanceof List<?> rows
                        ? Json.array().addAll(rows.stream().map(JsonNode.class::cast).toList())
                        : (JsonNode) report.json();
        return new Answer(new Reported(json, report));
    }

    public static Answer bytes(String type, byte[] body) {
        return new Answer(new Bytes(type, List.of(body), true));
    }

    /** Answers with bytes that all requests share, and that take nothing from the memory budget. */
    public static Answer shared(String type, byte[] body) {
        return new Answer(new Bytes(type, List.of(body), false));
    }

    public static Answer redirect(String location) {
        return bytes("text/plain", new byte[0]).status(302).header("Location", location);
    }

    /** Answers like a thrown failure, with more fields beside {@code error}. */
    public static Answer failure(Throwable failure, ObjectNode more) {
        return new Answer(new Failed(failure, more));
    }

    /** Answers with server-sent events. The feed is always closed. */
    public static Answer events(EventFeed feed) {
        return new Answer(new Events(feed));
    }

    /** Adds a header, also if there is one of that name. */
    public Answer header(String name, String value) {
        headers.add(Map.entry(name, value));
        return this;
    }

    public Answer status(int code) {
        status = code;
        return this;
    }

    /**
     * Writes the JSON while it is sent. The handler has charged the data behind it, and the text
     * needs no room.
     */
    public Answer unbuffered() {
        unbuffered = true;
        return this;
    }

    boolean isUnbuffered() {
        return unbuffered;
    }

    int status() {
        return status;
    }

    Content content() {
        return content;
    }

    List<Map.Entry<String, String>> headers() {
        return headers;
    }
}
