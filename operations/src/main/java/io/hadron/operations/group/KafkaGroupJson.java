package io.hadron.operations.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.KafkaGroupInfo;
import io.hadron.client.admin.KafkaGroupInfo.Position;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.operations.Json;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Kafka's groups in the JSON of native groups, so that scripts read both kinds alike. */
final class KafkaGroupJson {

    private KafkaGroupJson() {}

    /** Returns a row for each stream. A group without streams, such as Connect's, gets one row. */
    static List<ObjectNode> rows(KafkaGroupInfo group) {
        Map<String, List<Position>> streams =
                group.positions().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Position::stream, TreeMap::new, Collectors.toList()));
        return (streams.isEmpty() ? List.of(group.positions()) : streams.values())
                .stream()
                        .map(positions ->
                                totals(GroupJson.brief(asNative(group, positions)), group))
                        .toList();
    }

    /** Adds {@code kafka} to the native fields, and {@code stream} to each partition. */
    static ObjectNode of(KafkaGroupInfo group) {
        ObjectNode node = totals(GroupJson.of(asNative(group, group.positions())), group);
        int answered = 0;
        int missing = 0;
        for (Position position : group.positions()) {
            JsonNode row =
                    isAnswered(position)
                            ? node.path("partitions").path(answered++)
                            : node.path("unanswered").path(missing++);
            ((ObjectNode) row).put("stream", position.stream());
        }
        Map<KafkaGroupInfo.Member, Long> held =
                group.positions().stream()
                        .flatMap(position -> Stream.ofNullable(position.member()))
                        .collect(Collectors.groupingBy(member -> member, Collectors.counting()));
        ArrayNode members =
                node.putObject("kafka")
                        .put("protocol", group.protocol())
                        .put("state", group.state())
                        .putArray("members");
        for (KafkaGroupInfo.Member member : group.members()) {
            members.addObject()
                    .put("id", member.id())
                    .put("clientId", member.clientId())
                    .put("host", member.host())
                    .put("instanceId", member.instanceId())
                    .put("partitions", held.getOrDefault(member, 0L));
        }
        return node;
    }

    static ObjectNode preview(KafkaGroupInfo now, KafkaGroupInfo moved) {
        Map<String, Position> before =
                now.positions().stream()
                        .collect(Collectors.toMap(KafkaGroupJson::place, position -> position));
        ObjectNode preview = Json.object().put("lag", now.lag()).put("newLag", moved.lag());
        ArrayNode rows = preview.putArray("partitions");
        for (Position next : moved.positions()) {
            Position old = before.get(place(next));
            rows.addObject()
                    .put("partition", next.partition())
                    .put("head", old == null ? -1 : old.offset())
                    .put("offset", next.offset())
                    .put("lag", old == null ? 0 : old.lag().records())
                    .put("newLag", next.lag().records())
                    .put("stream", next.stream());
        }
        return preview;
    }

    static String place(Position position) {
        return position.stream() + "/" + position.partition();
    }

    static boolean isAnswered(Position position) {
        return position.lag().problem().isEmpty();
    }

    /** A null sum means that no partition answers, and not that there is none. */
    private static ObjectNode totals(ObjectNode node, KafkaGroupInfo group) {
        if (group.positions().isEmpty()) {
            node.properties().stream()
                    .filter(field -> field.getValue().isNull())
                    .forEach(field -> field.setValue(node.numberNode(0)));
        }
        return node.put("members", group.members().size());
    }

    private static GroupInfo asNative(KafkaGroupInfo group, List<Position> positions) {
        KafkaGroupName name = new KafkaGroupName(group.id());
        List<GroupInfo.Partition> answered = new ArrayList<>();
        List<GroupInfo.Unanswered> missing = new ArrayList<>();
        for (Position position : positions) {
            if (isAnswered(position)) {
                answered.add(partition(position));
            } else {
                missing.add(
                        new GroupInfo.Unanswered(
                                position.partition(),
                                "",
                                ErrorCode.UNAVAILABLE,
                                position.lag().problem()));
            }
        }
        String streams =
                positions.stream()
                        .map(Position::stream)
                        .distinct()
                        .map(name::relative)
                        .collect(Collectors.joining(","));
        return new GroupInfo(
                name.namespace(), name.toString(), streams, 0, false, "", answered, missing);
    }

    private static GroupInfo.Partition partition(Position position) {
        KafkaGroupInfo.Lag lag = position.lag();
        KafkaGroupInfo.Member member = position.member();
        return new GroupInfo.Partition(
                position.partition(),
                new GroupInfo.Offsets(position.offset(), lag.end(), lag.lowMark(), -1),
                new GroupInfo.Counts(0, 0, 0, 0),
                new GroupInfo.Totals(0, 0, 0, 0, 0),
                lag.records(),
                lag.ageMs(),
                0,
                0,
                member == null
                        ? List.of()
                        : List.of(new GroupInfo.Member(member.clientId(), member.host(), 0, 0)),
                "");
    }
}
