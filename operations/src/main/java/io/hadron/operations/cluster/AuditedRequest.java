package io.hadron.operations.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.Absent;
import io.hadron.operations.Json;
import io.hadron.operations.OneOf;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a record of {@code _hadron/audit}.
 *
 * @param node the node that got the request
 * @param type the kind of event; a gap stands for records that the stream lacks
 * @param caller such as {@code token:ci}, {@code user:ann}, {@code node} or {@code anonymous}
 * @param address the other end of the connection, which may be a proxy
 * @param client the name that the client gave itself; not verified
 * @param method the request on the wire
 * @param objects up to 100 objects of the request
 * @param result {@code OK}, {@code UNCHANGED}, an error code, or {@code UNKNOWN} if a failed change
 *     may have taken effect
 * @param detail changed fields, arguments, or the cause of a refusal
 * @param count the number of merged events; the other fields are those of the last
 * @param summary true if the merged events differ
 * @param order the command that the request stands for, such as {@code job cancel}
 * @param person the claims of a signed token that name its holder
 * @param unknown the fields that only a newer node knows; an audit must not hide them
 */
public record AuditedRequest(
        String node,
        @OneOf({"login", "change", "read", "refusal", "would-refuse", "gap"}) String type,
        String caller,
        String address,
        String client,
        String method,
        List<String> objects,
        String result,
        String detail,
        long count,
        @Absent boolean summary,
        @Absent @Nullable String order,
        @Absent @Nullable String person,
        @JsonUnwrapped Map<String, JsonNode> unknown) {
    private static final Set<String> KNOWN =
            Stream.of(AuditRow.class, AuditedRequest.class)
                    .flatMap(type -> Stream.of(type.getRecordComponents()))
                    .map(RecordComponent::getName)
                    .collect(Collectors.toUnmodifiableSet());

    static AuditedRequest of(JsonNode data) {
        Map<String, JsonNode> unknown = new LinkedHashMap<>();
        data.forEachEntry(unknown::put);
        unknown.keySet().removeAll(KNOWN);
        return new AuditedRequest(
                data.path("node").asText(),
                data.path("type").asText(),
                data.path("caller").asText(),
                data.path("address").asText(),
                data.path("client").asText(),
                data.path("method").asText(),
                Json.texts(data.path("objects")),
                data.path("result").asText(),
                data.path("detail").asText(),
                data.path("count").asLong(),
                data.path("summary").asBoolean(),
                Json.text(data, "order"),
                Json.text(data, "person"),
                unknown);
    }

    /** Returns true for logins, readers, and requests that changed nothing. */
    boolean isRoutine() {
        return result.equals("UNCHANGED") || (result.equals("OK") && !type.equals("change"));
    }

    String text() {
        String named =
                objects.size() <= 2
                        ? String.join(", ", objects)
                        : objects.getFirst() + " and " + (objects.size() - 1) + " more";
        String text = type.equals("gap") ? "records of node " + node : method + " " + named;
        return (text.strip() + (count > 1 ? " (" + count + " times)" : "")).strip();
    }

    String reason() {
        return result.equals("OK") ? detail : result + (detail.isEmpty() ? "" : ": " + detail);
    }
}
